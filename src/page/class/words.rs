//! The texts of the dialogs for a class.

crate::words::words! {
    HAND_OUT: "Give it to a class";
    HAND_OUT_LEAD: "Students get a copy without the solutions. They sign it with their name, and hand in one link with all their answers. Keep your own link: theirs cannot give the solutions back.";
    VARIES: "Vary it by student";
    VARIES_HELP: "Each student’s nodes have other names, and a link counts only for the student who signed it.";
    THEIR_LINK: "Link for students";
    SAVE_SCORM: "Save as a SCORM package";
    SCORM_HELP: "The package is for learning platforms that take SCORM 1.2, such as Moodle. It reports each student’s score there.";
    NO_SCORM: "This copy of Quorate cannot save a SCORM package. A hosted one can.";
    GRADES: "Grades";
    OPEN_LIST: "Open the answers…";
    OPEN_LIST_HELP: "Collect the links in a form, export it as CSV, and open that here or drop it on the page. Nothing leaves the browser.";
    HAND_IN: "Hand in";
    WHO: "Who are you?";
    WHO_LEAD: "Your answers count once you have given your name. Write it as your teacher knows it: another name starts afresh. Your first answer to each question counts; goals you may try as often as you like.";
    YOUR_NAME: "Your name";
    BEGIN: "Begin";
    SIGNED: "The work of {student}.";
    RENAME: "That is not me";
    ANSWERED: "answered";
    UNANSWERED: "no answer";
    REACHED: "reached";
    UNREACHED: "not reached";
    YOUR_LINK: "Your answers";
    YOUR_LINK_HELP: "Paste this link where your teacher collects them. If you go on working, copy it again.";
    REPORTED: "Your score is {score} %. Your learning platform gets it as you work: there is nothing to hand in.";
    NO_LMS: "The learning platform does not answer, so it does not get your score. Open the lesson again from your course, or send your teacher the link under “Hand in”.";
    TOO_LARGE: "{name}: a class list should be at most {most} MB.";
    ARCHIVE: "{name} is a workbook or an archive. Unpack it, or save its table as CSV.";
    GRADING: "Grading";
    NO_LESSON: "No link in this list carries a lesson. Open the lesson first, and then the list.";
    GRADED: "“{title}”: {n} of {all} students are graded.";
    BY_LINKS: "This is the lesson that most links carry, not the open one.";
    BY_EDITION: "The links answer an earlier edition of it, whose goals count.";
    SAVE_CSV: "Save as CSV";
    STUDENT: "Student";
    POINTS: "Points of {all}";
    GOAL: "Goal {n}";
    QUESTION: "Question {n}";
    IDENTICAL: "Identical";
    GROUP: "group {n}";
    SIGNED_AS: "signed “{student}”";
    RUN_REACHED: "{name} has reached goal {n}: open the run";
    RUN_MISSED: "{name} has missed goal {n}: open the run";
    TABLE_HELP: "A goal’s mark opens that student’s run. A group has the same runs and answers, which can be chance if a goal has few solutions.";
    PROBLEM: "Line {line}, {name}: {why}";
}
