//! Grades a class list, a row at a time.

use super::editions::Poll;
use super::grades::{Attempt, Grades, Person, Problem, Source};
use super::handed::{Handed, as_graded, has_same_tasks};
use super::homework::{self, exercise_set_by, is_assignable};
use super::list::{self, Entry};
use super::names::is_same_name;
use crate::course::{TestReport, scenario_of, whole_test};
use crate::model::Lang;
use crate::scenario::{Scenario, Words, graded_if_decided, of_goal, to_link, words};
use std::collections::{BTreeMap, BTreeSet};

/// Grades a class list incrementally. All submitted links are parsed first, because they may determine which lesson
/// to grade against.
pub struct Grading {
    entries: Vec<Entry>,
    rows: Vec<Row>,
    /// For each student, the index of their first row in `entries`.
    firsts: Vec<usize>,
    graded: usize,
    /// Whether the lesson in the submitted links may replace the supplied lesson.
    may_choose: bool,
    /// Whether the class received personalised handouts, in which case only links made from such a handout count.
    varies: bool,
    /// The ongoing detection of which released version of the lesson the class used, and the number of students
    /// examined so far.
    poll: Option<(Poll, usize)>,
    /// The indices of the students who would reach more goals in another released version of the lesson than in the
    /// one used for grading.
    outvoted: Vec<usize>,
    /// The current edition of the lesson, if it has several. A link that refers to the lesson by name resolves to
    /// this edition.
    newest: Option<Scenario>,
    /// The link to the lesson. Empty until the lesson is chosen.
    link: String,
    /// A cache of the goals that each attempt reaches, keyed by its link, because many students submit the same
    /// attempt. `None` means inconclusive.
    known: BTreeMap<String, Option<Vec<bool>>>,
    /// The result and the failed checks of each tested script, keyed by its source code. `None` means that the test
    /// was inconclusive.
    tested: BTreeMap<String, Option<(Attempt, Vec<Words>)>>,
    /// The (student, question) index pairs for which the student has given or revealed the answer.
    answered: Vec<(usize, usize)>,
    grades: Grades,
}

/// The parsed links of one entry in the class list, and the index of its student.
struct Row {
    person: usize,
    links: Vec<Result<Handed, Words>>,
}

impl Grading {
    /// Starts grading a class list against `lesson`, or against an earlier edition of it.
    ///
    /// # Errors
    /// Fails if the list is empty or cannot be parsed. The message starts with the file name `name`.
    pub fn new(lesson: Scenario, name: &str, list: &str) -> Result<Self, Words> {
        let entries = list::entries(list).map_err(|list::Unclosed { line }| {
            words!("{name}:{line}: missing closing quotation mark.", name, line)
        })?;
        if entries.is_empty() {
            return Err(words!("{name}: the list contains no students.", name));
        }
        Ok(Self {
            entries,
            rows: Vec::new(),
            firsts: Vec::new(),
            graded: 0,
            may_choose: false,
            varies: false,
            poll: None,
            outvoted: Vec::new(),
            newest: None,
            link: String::new(),
            known: BTreeMap::new(),
            tested: BTreeMap::new(),
            answered: Vec::new(),
            grades: Grades {
                lesson,
                source: Source::Given,
                people: Vec::new(),
                problems: Vec::new(),
                warnings: Vec::new(),
            },
        })
    }

    /// Grades against the lesson in the submitted links instead, if more students worked on it than on the supplied
    /// lesson.
    #[must_use]
    pub fn or_by_their_lesson(self) -> Self {
        Self { may_choose: true, ..self }
    }

    /// Returns the lesson used for grading. A call to `advance` may replace it with a lesson from the submitted
    /// links, but that call runs no scripts.
    #[must_use]
    pub const fn lesson(&self) -> &Scenario {
        &self.grades.lesson
    }

    /// Returns the fraction of the work that is done, from 0 to 1.
    #[must_use]
    pub fn progress(&self) -> f64 {
        (self.rows.len() + self.graded) as f64 / (2 * self.entries.len()) as f64
    }

    /// The number of rows that are graded, and the total number of rows.
    #[doc(hidden)]
    #[must_use]
    pub const fn rows_graded(&self) -> (usize, usize) {
        (self.graded, self.entries.len())
    }

    /// Returns the student script that the next call to `advance` would test. Testing takes seconds, so a caller
    /// that cannot block should run the test elsewhere and pass the result to [`Self::record_test_report`].
    #[doc(hidden)]
    #[must_use]
    pub fn untested(&self) -> Option<Scenario> {
        let lesson = &self.grades.lesson;
        exercise_set_by(lesson).filter(|_| !self.link.is_empty())?;
        let links = self.rows.get(self.graded)?.links.iter().flatten();
        let codes = links.filter_map(|link| link.code_for(lesson).ok());
        codes
            .filter(|code| !self.tested.contains_key(*code))
            .find_map(|code| scenario_of(code, Lang::En).ok())
    }

    /// Records the final test report for an [untested](Self::next_untested_script) script. Pass `None` if the test
    /// could not finish.
    #[doc(hidden)]
    pub fn take_report(&mut self, tested: &Scenario, report: Option<&TestReport>) {
        let attempt = report
            .and_then(|report| Some((homework::attempt(tested, report)?, homework::failed_checks(report))));
        self.tested.insert(tested.script().unwrap_or_default().to_owned(), attempt);
    }

    /// Reads or grades the next row, or tests its code, and returns whether all are graded.
    pub fn advance(&mut self) -> bool {
        if self.rows.len() < self.entries.len() {
            self.read(self.rows.len());
        } else if let Some((poll, person)) = self.poll.take() {
            self.vote(poll, person);
        } else if self.link.is_empty() {
            self.choose_lesson();
        } else if let Some(scenario) = self.untested() {
            self.take_report(&scenario, whole_test(&scenario).as_ref());
        } else if self.graded < self.rows.len() {
            self.grade(self.graded);
            self.graded += 1;
        }
        self.graded == self.entries.len()
    }

    /// Grades the remaining rows and returns the grades.
    #[must_use]
    pub fn finish(mut self) -> Grades {
        while !self.advance() {}
        self.stop()
    }

    /// Returns the grades so far. A student with an ungraded row gets no marks, because that row could change them.
    pub(crate) fn stop(mut self) -> Grades {
        for row in &self.rows[self.graded..] {
            if let Some(person) = self.grades.people.get_mut(row.person) {
                (person.is_pending, person.is_graded, person.failed_checks) = (true, false, Vec::new());
                person.attempts.fill(None);
                person.answers.fill(None);
            }
        }
        group_identical(&mut self.grades.people);
        if exercise_set_by(&self.grades.lesson).is_some() {
            for person in 0..self.grades.people.len() {
                let signature = self.signature(person);
                homework::sign_links(&mut self.grades.people[person], signature.as_deref());
            }
        }
        self.grades
    }

    fn read(&mut self, place: usize) {
        let entry = &mut self.entries[place];
        let links: Vec<_> = entry.links.iter().map(|link| Handed::read(link)).collect();
        let mut signed = links.iter().flatten().filter_map(Handed::handout).map(|handout| &handout.student);
        if let Some(signed) = signed.find(|signed| !signed.is_empty() && entry.is_anonymous) {
            entry.name.clone_from(signed);
            entry.is_anonymous = false;
        }
        let entry = &self.entries[place];
        let known = self.firsts.iter().position(|first| self.entries[*first].is_of_same_person(entry));
        let person = known.unwrap_or_else(|| {
            self.firsts.push(place);
            self.firsts.len() - 1
        });
        self.rows.push(Row { person, links });
    }

    fn choose_lesson(&mut self) {
        let links = links_by_person(&self.rows);
        let Grades { lesson, source, .. } = &mut self.grades;
        let answers = |lesson: &Scenario, link: &Handed| is_assignable(lesson) && link.check(lesson).is_ok();
        let own =
            |lesson: &Scenario| votes(&links, |link| link.has_tasks_of(lesson) && answers(lesson, link));
        if let Some(theirs) = most_carried(&links).filter(|_| self.may_choose)
            && (own(theirs) > own(lesson) || own(lesson) == 0)
        {
            (*lesson, *source) = (theirs.signed(""), Source::Links);
        }
        let varied = votes(&links, |link| link.handout().is_some_and(|handout| handout.varies));
        self.varies = 2 * varied >= links.len() && exercise_set_by(lesson).is_none();
        match Poll::of(lesson, *source == Source::Links) {
            Some(poll) => self.poll = Some((poll, 0)),
            None => self.begin_table(),
        }
    }

    /// Records which released versions of the lesson match one student's submissions. After the last student,
    /// selects the version to grade against.
    fn vote(&mut self, mut poll: Poll, person: usize) {
        let rows = self.rows.iter().filter(|row| row.person == person);
        poll.count(&rows.flat_map(|row| row.links.iter().flatten()).collect::<Vec<_>>());
        if person + 1 < self.firsts.len() {
            self.poll = Some((poll, person + 1));
            return;
        }
        self.outvoted = poll.outvoted();
        self.newest = Some(poll.newest().clone());
        if poll.is_for_earlier() {
            self.grades.source = Source::Edition;
        }
        if let Some(edition) = poll.other_winner() {
            self.grades.lesson = edition;
        }
        self.begin_table();
    }

    /// Creates an empty result for each student, sized for the tasks of the chosen lesson.
    fn begin_table(&mut self) {
        list::mark_line_numbers(&mut self.entries);
        let goals = self.grades.goals();
        let Grades { lesson, people, .. } = &mut self.grades;
        self.link = to_link(lesson, None);
        let blank = |first: &usize| Person {
            name: self.entries[*first].name.clone(),
            id: self.entries[*first].id.clone(),
            attempts: vec![None; goals],
            answers: vec![None; lesson.questions().count()],
            ..Person::default()
        };
        *people = self.firsts.iter().map(blank).collect();
    }

    fn grade(&mut self, place: usize) {
        let mut problems = Vec::new();
        if self.rows[place].links.is_empty() {
            problems.push(words!("the link is missing."));
        }
        for link in 0..self.rows[place].links.len() {
            problems.extend(self.grade_link(place, link).err());
        }
        let (entry, person) = (&self.entries[place], self.rows[place].person);
        if self.firsts[person] == place && self.outvoted.contains(&person) {
            problems.push(words!(
                "this submission would score higher against another version of the lesson. Move it to a \
                 separate list and grade that list against the lesson in the gallery."
            ));
        }
        let mut earlier =
            self.rows.iter().zip(&self.entries).take(place).filter(|(row, _)| row.person == person);
        if let Some((_, other)) = earlier.find(|(_, other)| other.has_other_name_than(entry)) {
            problems.push(words!(
                "this row was merged with “{name}” on line {line} because they have the same ID. Use the \
                 same name in both rows, or different IDs.",
                name = other.name.as_str(),
                line = other.line
            ));
        }
        let problem = |why| Problem { line: entry.line, name: entry.name.clone(), person, why };
        self.grades.problems.extend(problems.into_iter().map(problem));
        let warnings = [self.merged_rows(place), self.merged_links(place)];
        self.grades.warnings.extend(warnings.into_iter().flatten().map(problem));
    }

    /// Returns a warning for a student's first row if several rows were merged. Even rows with the same ID get a
    /// warning, because a whole group may share an ID.
    fn merged_rows(&self, place: usize) -> Option<Words> {
        let person = Some(self.rows[place].person).filter(|person| self.firsts[*person] == place)?;
        let rows = self.rows.iter().zip(&self.entries).filter(|(row, _)| row.person == person);
        let lines: Vec<String> = rows.map(|(_, entry)| entry.line.to_string()).collect();
        let lines = (lines.len() > 1).then(|| lines.join(", "))?;
        Some(match self.entries[place].id.as_str() {
            "" => words!(
                "lines {lines} were graded as one student because they have the same name. If they are \
                 different students, add a “Student ID” column.",
                lines = lines.as_str()
            ),
            id => words!(
                "lines {lines} were graded as one student because they have the same ID, “{id}”.",
                lines = lines.as_str(),
                id
            ),
        })
    }

    /// Returns a warning if a row may contain two students.
    fn merged_links(&self, place: usize) -> Option<Words> {
        let text = self.entries[place].second_name.as_deref()?;
        Some(words!(
            "all links in this row were graded as one student. If “{text}” is another student, move that \
             student to a separate row.",
            text
        ))
    }

    /// Of the names with which a student's links are signed, returns the first that best matches the class list.
    fn signature(&self, person: usize) -> Option<String> {
        let rows = self.rows.iter().zip(&self.entries).filter(|(row, _)| row.person == person);
        let signed = rows.flat_map(|(row, entry)| {
            let handouts = row.links.iter().flatten().filter_map(Handed::handout);
            handouts.map(move |handout| (&handout.student, entry))
        });
        let best = signed
            .filter(|(student, _)| !student.is_empty())
            .min_by_key(|(student, entry)| (!is_same_name(student, &entry.name), !entry.may_sign(student)));
        best.map(|(student, _)| student.clone())
    }

    fn grade_link(&mut self, place: usize, link: usize) -> Result<(), Words> {
        let signature = self.signature(self.rows[place].person);
        self.check_signer(place, link)?;
        let row = &self.rows[place];
        let handed = row.links[link].as_ref().map_err(Words::clone)?;
        let (lesson, person) = (&self.grades.lesson, &mut self.grades.people[row.person]);
        if self.varies && !handed.handout().is_some_and(|handout| handout.varies) {
            return Err(words!(
                "unlike the other submissions, this one was not made from a personalised copy of the \
                 lesson."
            ));
        }
        let code = exercise_set_by(lesson).map(|_| handed.code_for(lesson)).transpose()?;
        let copies = handed.copies(lesson)?;
        if let (Some(handout), Some(own)) = (handed.handout(), &signature)
            && !handout.student.is_empty()
            && !is_same_name(&handout.student, own)
        {
            return Err(words!(
                "this submission was made under the name “{student}”, but the same student also submitted \
                 work as “{own}”. Give each student a separate row and ID.",
                student = handout.student.as_str(),
                own
            ));
        }
        if let Some(code) = code {
            let attempt = self.tested.get(code).cloned().flatten();
            let (attempt, failed_checks) =
                attempt.ok_or_else(|| words!("the tests for this code did not finish."))?;
            if attempt.is_reached || person.reached().all(|is_reached| !is_reached) {
                person.attempts = vec![Some(attempt)];
                person.failed_checks = failed_checks;
            }
            person.is_graded = true;
            return Ok(());
        }
        let mut is_undecided = false;
        for (meant, copy) in copies {
            let copy = as_graded(lesson, &copy);
            let link = to_link(&copy, None);
            let reached = self.known.entry(link.clone()).or_insert_with(|| graded_if_decided(lesson, &copy));
            let Some(reached) = reached else {
                is_undecided = true;
                continue;
            };
            if !reached.contains(&true) && !self.newest.iter().any(|newest| handed.has_tasks_of(newest)) {
                // Before an attempt, the playground converts the lesson's numbered message references to names.
                handed.check_tasks(lesson).or_else(|_| handed.check_tasks(&lesson.named()))?;
            }
            for (((beat, goal), is_reached), kept) in lesson.goals().zip(&*reached).zip(&mut person.attempts)
            {
                let is_meant = meant == Some(beat) && lesson.fixed(goal, &copy).is_none();
                // If two attempts reach the goal, prefer the attempt that was intended for it.
                let is_better = match kept {
                    Some(kept) if kept.is_reached => *is_reached && is_meant,
                    Some(_) | None => *is_reached || is_meant,
                };
                if is_better {
                    let link = link.clone() + &of_goal(&self.link, beat);
                    *kept = Some(Attempt { is_reached: *is_reached, link });
                }
            }
        }
        for (number, (beat, question)) in lesson.questions().enumerate() {
            if let Some(answer) =
                handed.answer(beat).filter(|_| !self.answered.contains(&(row.person, number)))
            {
                person.answers[number] = answer.filter(|answer| *answer < question.answers.len());
                self.answered.push((row.person, number));
            }
        }
        if is_undecided {
            person.is_graded |=
                person.attempts.iter().any(Option::is_some) || person.answers.iter().any(Option::is_some);
            return Err(words!(
                "an attempt could not be graded, because a step of its script exceeded the wall-clock time \
                 limit."
            ));
        }
        person.is_graded = true;
        Ok(())
    }

    /// Records the name in a submission if it differs from the student's, and rejects another student's personalised copy.
    fn check_signer(&mut self, place: usize, link: usize) -> Result<(), Words> {
        let (entry, row) = (&self.entries[place], &self.rows[place]);
        let handed = row.links[link].as_ref().map_err(Words::clone)?;
        let person = &mut self.grades.people[row.person];
        if let Some(handout) = handed.handout().filter(|handout| !is_same_name(&handout.student, &entry.name))
        {
            let student = &handout.student;
            if !student.is_empty() {
                person.signed.clone_from(student);
            }
            let has_it = |other: &Row| {
                other.links.iter().flatten().filter_map(Handed::handout).any(|own| own.student == *student)
            };
            if handout.varies && !entry.may_sign(student) {
                return Err(words!(
                    "this submission was made under the name “{student}” and only counts for that student.",
                    student
                ));
            }
            let mut others =
                self.rows.iter().zip(&self.entries).filter(|(other, _)| other.person != row.person);
            if handout.varies && others.any(|(other, entry)| has_it(other) && entry.may_sign(student)) {
                return Err(words!(
                    "several students submitted work under the name “{student}”. It only counts for the \
                     student whose name matches exactly.",
                    student
                ));
            }
        }
        Ok(())
    }
}

/// Groups the valid submissions by student, omitting students who have none.
fn links_by_person(rows: &[Row]) -> Vec<Vec<&Handed>> {
    let mut links: BTreeMap<usize, Vec<&Handed>> = BTreeMap::new();
    rows.iter().for_each(|row| links.entry(row.person).or_default().extend(row.links.iter().flatten()));
    links.into_values().filter(|own| !own.is_empty()).collect()
}

/// Counts the students who have at least one submission that satisfies `predicate`.
fn votes(links: &[Vec<&Handed>], is_such: impl Fn(&Handed) -> bool) -> usize {
    links.iter().filter(|own| own.iter().any(|link| is_such(link))).count()
}

/// Returns the lesson that appears in the most students' submissions. Ties go to the first lesson.
fn most_carried<'a>(links: &[Vec<&'a Handed>]) -> Option<&'a Scenario> {
    let mut carriers: Vec<(&Scenario, BTreeSet<usize>)> = Vec::new();
    for (person, own) in links.iter().enumerate() {
        for lesson in
            own.iter().filter_map(|link| link.lesson.as_ref()).filter(|lesson| is_assignable(lesson))
        {
            match carriers.iter_mut().find(|(known, _)| has_same_tasks(known, lesson)) {
                Some((_, people)) => people.extend([person]),
                None => carriers.push((lesson, BTreeSet::from([person]))),
            }
        }
    }
    carriers.into_iter().rev().max_by_key(|(_, people)| people.len()).map(|(lesson, _)| lesson)
}

/// Numbers the groups of people who have made the same attempts and given the same answers.
fn group_identical(people: &mut [Person]) {
    let mut alike: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for (place, person) in
        people.iter().enumerate().filter(|(_, one)| one.attempts.iter().any(Option::is_some))
    {
        alike.entry((&person.attempts, &person.answers)).or_default().push(place);
    }
    let mut groups: Vec<Vec<usize>> = alike.into_values().filter(|group| group.len() > 1).collect();
    groups.sort();
    for (number, group) in (1..).zip(groups) {
        group.into_iter().for_each(|place| people[place].group = Some(number));
    }
}
