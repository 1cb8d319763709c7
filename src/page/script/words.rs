//! The texts around the editor.

crate::words::words! {
    WRITE: "Write your own node";
    WRITE_HELP: "Five exercises in JavaScript, here in the page. A test finds the shortest run in which your code fails.";
    OWN_NODE: "Your own node (JavaScript)";
    NO_EDITOR: "The editor could not be fetched; check the connection and reload the page.";
    FETCHING_EDITOR: "Fetching the editor…";
    CODE: "Code";
    PANELS: "Beside the picture";
    EDITOR: "The node’s code. To leave it, press Esc and then Tab.";
    COMPLETIONS: "Completions";
    KEYS: "Ctrl+Space completes · Esc, then Tab leaves the editor";
    READ_ONLY: "The code cannot be changed here.";
    OPEN: "Open a file with code";
    SAVE: "Save the code as a file";
    LINE: "Line {n}";
    BODY: "Body of the message";
    EXERCISE: "Exercise";
    FREE_PLAY: "Free play";
    FREE_TASK: "Every node runs this code, and each change runs at once. Type `node.` to see what a node can do.";
    TASK: "Task";
    RESET: "Reset the code";
    WAS_RESET: "The code is reset. Ctrl+Z in the editor brings yours back.";
    USUAL_RUN: "Reset the scenario";
    SOLUTION: "Show the solution";
    NOT_DRAFT: "This is not the code that you edited last.";
    TO_DRAFT: "Back to my code";
    AS_DRAFT: "Go on with this one";
    EARLIER: "Your earlier code";
    REPLACED: "Replaced on {when}";
    HAS_PASSED: "The code that passed";
    NOT_STORED: "This browser does not keep your code: its storage is full or turned off. Save the code as a file.";
    TEST: "Test";
    TEST_HELP: "Ctrl+Enter in the editor starts a test";
    RESULT: "Result of the test";
    TESTING: "Testing…";
    SHRINKING: "A run fails. Making it shorter…";
    ALL_PASSED: "All checks passed. Runs tried: {n}.";
    TEST_BROKE: "The test could not finish, for lack of a connection or of memory.";
    OUTDATED: "The code has changed since. Test it again.";
    PASSED: "passed";
    FAILED: "failed";
    NOT_RUN: "not run yet";
    WATCH_FAILURE: "Watch the failure";
    NEXT: "Next: {title}";
}
