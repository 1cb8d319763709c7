//! `quorate verify` with pages and folders, run as by a documentation build.
#![cfg(feature = "cli")]

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// Creates a folder for this test with these files.
fn site(name: &str, files: &[(&str, &str)]) -> PathBuf {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("pages").join(name);
    let _ = fs::remove_dir_all(&folder);
    for (file, text) in files {
        let file = folder.join(file);
        fs::create_dir_all(file.parent().expect("a folder")).expect("the folder is made");
        fs::write(file, text).expect("the file is written");
    }
    folder
}

/// The exit code, the lines of the output, and the lines of the errors.
fn verified(folder: &Path, word: &str) -> (i32, Vec<String>, Vec<String>) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_quorate"));
    let output = command.args(["verify", word]).current_dir(folder).stdin(Stdio::null()).output();
    let output = output.expect("the command runs");
    let with_slashes = |line: &str| line.replace(std::path::MAIN_SEPARATOR, "/");
    let lines = |bytes: &[u8]| String::from_utf8_lossy(bytes).lines().map(with_slashes).collect();
    (output.status.code().expect("an exit code"), lines(&output.stdout), lines(&output.stderr))
}

/// The output for a page without errors, in which all runs keep their claims.
fn fine(name: &str, page: &str) -> Vec<String> {
    let (code, lines, errors) = verified(&site(name, &[(name, page)]), name);
    assert_eq!((code, errors), (0, Vec::new()), "{page}: {lines:?}");
    lines
}

/// The single error that is reported for a page.
fn refused(name: &str, page: &str) -> String {
    let (code, _, errors) = verified(&site(name, &[(name, page)]), name);
    assert_eq!((code, errors.len()), (2, 1), "{page}: {errors:?}");
    errors[0].clone()
}

const RUN: &str = r#"{"version": 1, "protocol": "raft", "claims": ["clean"]}"#;

#[test]
fn a_block_is_found_however_its_host_writes_it() {
    for (place, block) in [
        (1, "```quorate\n@\n```\n"),
        (1, "~~~~ quorate at=1200\n@\n~~~~\n"),
        (1, "```quorate,editable\n@\n```\n"),
        (1, "``` { .quorate #one at=\"1200\" }\n@\n```\n"),
        (1, "```{quorate}\n:at: 1200\n\n@\n```\n"),
        (1, "```{code-block} quorate\n@\n```\n"),
        (3, "- a list\n\n    ```quorate\n    @\n    ```\n"),
        (3, "> a quote\n>\n> ```quorate\n> @\n> ```\n"),
        (3, "!!! note \"A note\"\n\n    ```quorate\n    @\n    ```\n"),
        (2, "???+ note\n    ```quorate\n    @\n    ```\n"),
        (3, "=== \"A tab\"\n\n    ```quorate\n    @\n    ```\n"),
        (2, "````{note}\n```quorate\n@\n```\n````\n"),
        (5, "`````{tab-set}\n````{tab-item} One\n:sync: a\n\n```{quorate}\n@\n```\n````\n`````\n"),
        (2, ":::{note}\n```quorate\n@\n```\n:::\n"),
        (2, "::::{note}\n:::{code-block} quorate\n@\n:::\n::::\n"),
        (2, "```{eval-rst}\n.. code-block:: quorate\n\n   @\n```\n"),
        (2, "```{raw} html\n<quorate-run><script>@</script></quorate-run>\n```\n"),
        (2, "````mdx-code-block\n```quorate\n@\n```\n````\n"),
        (3, "<Tabs>\n<TabItem value=\"a\">\n```quorate\n\n@\n```\n</TabItem>\n</Tabs>\n"),
        (4, "<Tabs>\n  <TabItem>\n\n    ```quorate\n    @\n    ```\n\n  </TabItem>\n</Tabs>\n"),
        (3, "<Note>\n\n    <quorate-run><script>@</script></quorate-run>\n\n</Note>\n"),
        (2, "<details markdown>\n```quorate\n@\n```\n</details>\n"),
        (3, "Windows\r\n\r\n```quorate\r\n@\r\n```\r\n"),
    ] {
        let lines = fine("block.md", &block.replace('@', RUN));
        assert_eq!(lines, [format!("ok block.md:{place}: 1 claim")], "{block}");
    }
    assert_eq!(
        fine("block.mdx", &format!("Text\n\n    ```quorate\n    {RUN}\n    ```\n")),
        ["ok block.mdx:3: 1 claim"]
    );
    for other in [
        "```json\n@\n```",
        "```text quorate\n@\n```",
        "    ```quorate\n    @",
        "````md\n```quorate\n@\n```\n````",
        "````{code-block} md\n```quorate\n@\n```\n````",
        "<!--\n```quorate\n@\n```\n-->",
        "<Tabs>\n````md\n```quorate\n@\n```\n````\n</Tabs>",
        "<Note>Short</Note>\n\n    ```quorate\n    @",
    ] {
        let (code, lines, _) =
            verified(&site("other", &[("other.md", &other.replace('@', "{"))]), "other.md");
        assert_eq!((code, lines), (2, vec!["no verdict other.md: no runs found".to_owned()]), "{other}");
    }
}

#[test]
fn elements_frames_and_links_are_found_in_html_and_in_markdown() {
    let packed = RUN.replace('"', "&quot;");
    let page = format!(
        r##"<p>Some <a href="https://example.org/quorate/#scenario=raft/first-election&amp;t=5">link</a>.</p>
<quorate-run scenario="raft/first-election" at="1200" edits="weights,faults"><img src="x.svg"></quorate-run>
<quorate-run open="split">
  <script type="application/json">{RUN}</script>
</quorate-run>
<iframe src="https://example.org/?embed&amp;edits=weights%2Cfaults#scenario=raft/first-election&amp;t=1&amp;open=split"></iframe>
<pre><code class="language-quorate">{packed}</code></pre>
<div class="highlight-quorate"><div class="highlight"><pre><span></span>{packed}</pre></div></div>
<!-- <quorate-run scenario="no"></quorate-run> --><a href="#top">top</a>
<iframe src="https://example.org/film#t=5"></iframe>
"##
    );
    for name in ["page.html", "page.md"] {
        let lines = fine(name, &page);
        let places: Vec<&str> = lines.iter().filter_map(|line| line.split(':').nth(1)).collect();
        assert_eq!(places, ["1", "2", "3", "6", "7", "8"], "{lines:?}");
    }
    let page =
        "`<quorate-run scenario=\"no\">`, [a link](https://example.org/#scenario=raft/first-election)\n";
    assert_eq!(fine("code.md", page).len(), 1);
}

#[test]
fn runs_are_found_in_restructuredtext() {
    let page = format!(
        r#"Runs
====

.. code-block:: quorate
   :caption: One

   {RUN}

.. note::

   .. sourcecode:: quorate

      raft/first-election

   A `link <https://example.org/quorate/#scenario=raft/first-election>`_.

.. raw:: html

   <quorate-run>
     <script type="application/json">{RUN}</script>
   </quorate-run>

None of these is one::

   .. code-block:: quorate

      {{

.. code-block:: json

   {{

.. A comment, with

   .. code:: quorate

      {{
"#
    );
    let lines = fine("page.rst", &page);
    let places: Vec<&str> = lines.iter().filter_map(|line| line.split(':').nth(1)).collect();
    assert_eq!(places, ["4", "11", "15", "19"], "{lines:?}");
    let error =
        refused("wrong.rst", ".. code:: quorate\n\n   {\"version\": 1,\n    \"protocol\": \"rft\"}\n");
    assert!(error.starts_with("quorate: wrong.rst:4:17: `protocol` must be one of "), "{error}");
}

#[test]
fn the_directive_of_the_sphinx_extension_takes_a_name_a_file_or_a_document() {
    let page = format!(
        ".. quorate:: raft/first-election\n   :open: split\n\n.. quorate::\n   :src: a.json\n\n.. quorate::\n\n   {RUN}\n"
    );
    let folder = site(
        "directive",
        &[("a.rst", &page), ("a.md", "```{quorate}\n:src: a.json\n```\n"), ("a.json", RUN)],
    );
    for (page, runs) in [("a.rst", 3), ("a.md", 1)] {
        let (code, lines, errors) = verified(&folder, page);
        assert_eq!(
            (code, lines.iter().filter(|line| line.starts_with("ok ")).count()),
            (0, runs),
            "{lines:?} {errors:?}"
        );
    }
    let error = refused("option.rst", ".. quorate:: raft/first-election\n   :open: wide\n");
    assert!(error.starts_with("quorate: option.rst:2:") && error.contains("wide"), "{error}");
}

#[test]
fn runs_are_found_in_notebooks() {
    let run = RUN.replace('"', "\\\"");
    let page = format!(
        r#"{{"cells": [
 {{"cell_type": "markdown", "source": [
  "```quorate\n",
  "{run}\n",
  "```"]}},
 {{"cell_type": "code", "source": "HTML(f'<quorate-run>{{text}}</quorate-run>')", "outputs": [
  {{"output_type": "stream", "text": "<quorate-run>"}},
  {{"output_type": "display_data", "data": {{"text/html": [
   "<p>A run</p>\n",
   "<quorate-run><script type=\"application/json\">\n",
   "{{\"version\": 1, \"protocol\": \"raft\",\n",
   " \"claims\": [{{\"violated\": \"anything\"}}]}}</script></quorate-run>"]}}}}]}},
 {{"cell_type": "code", "outputs": [], "source": ["%%html\n", "<quorate-run scenario=\"raft/first-election\">"]}}
]}}"#
    );
    let (code, lines, errors) = verified(&site("notebook", &[("a.ipynb", &page)]), "a.ipynb");
    assert_eq!((code, errors), (1, Vec::new()), "{lines:?}");
    assert_eq!(lines[0], "ok a.ipynb:3: 1 claim");
    assert!(lines[1].starts_with("broken a.ipynb:12: a property is violated"), "{lines:?}");
    assert!(lines[2].starts_with("ok a.ipynb:13: "), "{lines:?}");
}

#[test]
fn a_document_that_mkdocs_moves_out_of_its_element_is_refused() {
    let element =
        format!("<quorate-run>\n<script type=\"application/json\">{RUN}</script>\n</quorate-run>\n");
    let folder = site(
        "mkdocs",
        &[
            ("mkdocs.yml", "site_name: A\n"),
            ("docs/moved.md", &format!("# A\n\n{element}")),
            ("docs/whole.md", &format!("<div>\n{element}</div>\n\n{}", element.replace('\n', ""))),
        ],
    );
    let (code, lines, errors) = verified(&folder, "docs");
    assert_eq!((code, lines.len(), errors.len()), (2, 3, 1), "{lines:?} {errors:?}");
    assert!(errors[0].starts_with("quorate: docs/moved.md:3:1: MkDocs moves the scenario out"), "{errors:?}");
}

#[test]
fn a_live_run_may_open_after_its_duration_and_needs_no_scenario() {
    for (name, page) in [
        ("live.md", "```quorate live at=99999\nraft/first-election\n```"),
        ("live.md", "```{quorate} raft/first-election\n:live:\n:at: 99999\n```"),
        ("live.md", "[Play](https://example.org/#scenario=paxos/sandbox&t=99999&live=1)"),
        ("live.rst", ".. quorate:: raft/first-election\n   :live:\n   :at: 99999\n"),
        ("live.html", "<quorate-run live></quorate-run>"),
        ("live.html", "<iframe src=\"https://example.org/?embed#live=1\"></iframe>"),
    ] {
        fine(name, page);
    }
    for (attributes, why) in [
        ("live=false at=99999", "`at` must be a time from 0 to "),
        ("live=no", "`live` must be one of true, false"),
        ("live vary=none", "`live` does not apply to figures."),
    ] {
        let error = refused("live.md", &format!("```quorate {attributes}\nraft/first-election\n```"));
        assert!(error.contains(why), "{attributes}: {error}");
    }
}

#[test]
fn autoplay_is_a_flag_of_figures() {
    let block = |attributes: &str| format!("```quorate {attributes}\nraft/first-election\n```");
    for attributes in
        ["vary=none autoplay", "vary=none,autoplay", "vary=none autoplay=autoplay", "autoplay=false"]
    {
        fine("autoplay.md", &block(attributes));
    }
    for (attributes, why) in [
        ("vary=none autoplay=no", "`autoplay` must be one of true, false"),
        ("autoplay", "`autoplay` applies only to figures."),
    ] {
        let error = refused("autoplay.md", &block(attributes));
        assert!(error.contains(why), "{attributes}: {error}");
    }
}

#[test]
fn what_is_wrong_is_told_with_its_line_and_column() {
    for (page, told) in [
        (
            "# A\n\n```quorate\n{\"version\": 1,,\n```",
            "4:15: The scenario is not valid JSON: key must be a string.",
        ),
        (
            "> ```quorate\n> {\"version\": 1, \"protocol\": \"raft\",\n>  \"faults\": [{\"crash\": \"S1\", \"untill\": 5}]}\n> ```",
            "3:41: `faults[0].untill` is not one of the known fields: `crash`, ",
        ),
        (
            "```quorate\nraft/first-electoin\n```",
            "1:1: `scenario` must be the name of a gallery scenario, such as raft/first-election, ",
        ),
        (
            "<quorate-run\n  scenario=\"raft/first-election\"\n  at=\"99999\">",
            "3:3: `at` must be a time from 0 to ",
        ),
        (
            "<quorate-run scenario=\"raft/first-election\" edits=\"weights,colours\">",
            "1:45: `edits` must be one of all, none, weights, ",
        ),
        (
            "<quorate-run scenario=\"raft/first-election\" open=\"wach\">",
            "1:45: `open` must be one of watch, ",
        ),
        ("<quorate-run></quorate-run>", "1:1: `scenario` must be the name "),
        (
            "<quorate-run src=\"none.json\">",
            "1:1: `src` must be the path of a scenario file, relative to this page, but got “none.json”.",
        ),
        (
            "<iframe src=\"https://example.org/?embed#scenari=raft/cap\">",
            "1:1: `#` must be `scenario=` followed by a name",
        ),
        ("A [link](https://example.org/#s=1.zzz)", "1:3: The link is cut off or damaged."),
    ] {
        let error = refused("wrong.md", page);
        assert!(error.starts_with(&format!("quorate: wrong.md:{told}")), "{page}: {error}");
    }
    let entities =
        "<pre class=\"quorate\">{&quot;version&quot;: 1, &quot;protocol&quot;: &quot;rft&quot;}</pre>";
    let error = refused("wrong.html", entities);
    assert!(error.starts_with("quorate: wrong.html:1:69: `protocol` must be one of "), "{error}");
}

#[test]
fn a_broken_claim_is_told_with_its_own_line() {
    let document = "{\"version\": 1, \"protocol\": \"raft\",\n \"claims\": [\"clean\",\n  {\"violated\": \"anything\"}],\n \"next\": \"no/such\"}";
    let page =
        format!("```quorate\n{document}\n```\n\n<quorate-run src=\"runs/a%20b.json\"></quorate-run>\n");
    let folder = site("broken", &[("docs/guide.md", &page), ("docs/runs/a b.json", document)]);
    let (code, lines, errors) = verified(&folder, "docs/guide.md");
    let told = "a property is violated: at least once. — it did not happen";
    assert_eq!((code, errors), (1, Vec::new()));
    assert_eq!(lines[0], format!("broken docs/guide.md:4: {told}"));
    assert!(lines[1].starts_with("broken docs/guide.md:5: `next`: "), "{lines:?}");
    assert_eq!(lines[2], format!("broken docs/guide.md:8: runs/a%20b.json: {told}"));
    let (_, lines, _) = verified(&folder, "docs/runs/a b.json");
    assert_eq!(lines[0], format!("broken docs/runs/a b.json:3: {told}"));
    assert!(lines[1].starts_with("broken docs/runs/a b.json:4: `next`: "), "{lines:?}");
}

#[test]
fn a_folder_is_read_as_a_whole() {
    let block = format!("```quorate\n{RUN}\n```\n");
    let folder = site(
        "folder",
        &[
            // This page is served as `guide/`, so its relative address starts there.
            ("docs/guide.md", "<quorate-run src=\"../runs/one.json\"></quorate-run>"),
            ("docs/index.md", &block),
            ("docs/none.html", "<p>Nothing"),
            ("docs/runs/one.json", RUN),
            ("docs/package.json", r#"{"version": "3.1", "name": "docs"}"#),
            ("docs/.hidden/old.md", "```quorate\n{\n```"),
            (
                "docs/zebra.md",
                "<quorate-run src=\"/runs/one.json\"></quorate-run>\n<quorate-run src=\"https://example.org/a.json\">",
            ),
        ],
    );
    fs::write(folder.join("docs/binary.md"), [0xff, 0x00, 0xfe].repeat(10_000)).expect("the file is written");
    let (code, lines, errors) = verified(&folder, "docs");
    assert_eq!((code, errors.len()), (2, 1));
    assert!(errors[0].starts_with("quorate: docs/binary.md: this file is binary data"), "{errors:?}");
    assert_eq!(
        lines,
        [
            "ok docs/guide.md:1: ../runs/one.json: 1 claim",
            "ok docs/index.md:1: 1 claim",
            "ok docs/runs/one.json: 1 claim",
            "ok docs/zebra.md:1: /runs/one.json: 1 claim",
            "no verdict docs/zebra.md:2: the scenario file is on another server",
            "skipped (hidden or ignored by git): docs/.hidden",
            "checked 4 runs in 5 files: 0 broken; could not check docs/binary.md, docs/zebra.md:2",
        ]
    );
    let (code, lines, _) = verified(&site("empty", &[("src/main.c", "int main;")]), "src");
    assert_eq!((code, lines), (2, vec!["no verdict src: no runs found".to_owned()]));
}

#[test]
fn a_folder_does_not_pass_by_leaving_out_a_scenario() {
    for (file, text, code) in [
        ("a.json", format!("\u{feff}{}", RUN.replace("\"clean\"", "{\"violated\": \"anything\"}")), 1),
        ("a.json", RUN.replace("]}", "],,}"), 2),
        ("a.JSON", RUN.replace('"', "“"), 2),
        ("a.jsonc", format!("// Mine\n{}", RUN.replace("\"clean\"", "{\"violated\": \"anything\"},")), 1),
        ("a.json", RUN.replace("protocol", "protocl"), 2),
        ("a.json", RUN.replace("version", "verison"), 2),
        ("a.json", format!("[{RUN}]"), 2),
        ("a.json", RUN.to_owned() + &" ".repeat(300 << 10), 2),
        ("a.json", "version: 1\nprotocol: raft\n".to_owned(), 2),
        ("a.ipynb", "{\"cells\": [,]}".to_owned(), 2),
        ("a.json", "{\"strict\": yes /* not ours */}".to_owned(), 0),
        ("a.json", "{\"claims\": [".to_owned(), 2),
        ("a.yaml", "version: 1\nprotocol: raft\n".to_owned(), 2),
        ("a.vue", "<quorate-run scenario=\"no\">".to_owned(), 2),
    ] {
        let folder = site("skipping", &[(&format!("docs/{file}"), &text), ("docs/good.json", RUN)]);
        let (exit, lines, errors) = verified(&folder, "docs");
        assert_eq!(exit, code, "{file}: {lines:?} {errors:?}");
        let end = match code {
            0 => "1 file: 0 broken".to_owned(),
            1 => "2 files: 1 broken".to_owned(),
            _ => format!("0 broken; could not check docs/{file}"),
        };
        assert!(lines.last().is_some_and(|last| last.ends_with(&end)), "{file}: {lines:?}");
    }
}

#[cfg(unix)]
#[test]
fn links_in_a_folder_are_followed() {
    let folder = site("linked", &[("docs/none.md", ""), ("runs/one.json", RUN)]);
    for (target, link) in [("../runs", "docs/runs"), (".", "docs/circle"), ("gone", "docs/nowhere")] {
        std::os::unix::fs::symlink(target, folder.join(link)).expect("a link");
    }
    let (code, lines, _) = verified(&folder, "docs");
    assert_eq!(
        (code, lines.join("\n").as_str()),
        (0, "ok docs/runs/one.json: 1 claim\nchecked 1 run in 2 files: 0 broken")
    );
}

#[test]
fn a_figure_is_checked_in_every_format() {
    for (name, line, page) in [
        (
            "figure.md",
            1,
            "```quorate label=\"Size, {n} [at=x]\" vary=\"@\" open=quorums\nraft/first-election\n```\n",
        ),
        ("figure-bare.md", 1, "```quorate,vary=@,open=quorums\nraft/first-election\n```\n"),
        ("figure-braces.md", 1, "``` { .quorate data-vary='@' }\nraft/first-election\n```\n"),
        ("figure-myst.md", 2, "```{quorate} raft/first-election\n:vary: \"@\"\n```\n"),
        ("figure.mdx", 2, "<quorate-run scenario=\"raft/first-election\"\n  vary=\"@\"></quorate-run>\n"),
        ("figure.rst", 3, ".. quorate:: raft/first-election\n   :label: Votes: S1\n   :vary: @\n"),
        (
            "figure-block.html",
            1,
            "<pre data-vary=\"@\"><code class=\"language-quorate\">raft/first-election</code></pre>",
        ),
        (
            "figure-frame.html",
            1,
            "<iframe src=\"q/?embed=&amp;vary=@&amp;label=A+b#scenario=raft/first-election\"></iframe>",
        ),
        (
            "figure.ipynb",
            1,
            r#"{"cells": [{"cell_type": "markdown", "source": "```quorate vary=@\nraft/first-election\n```"}]}"#,
        ),
    ] {
        for vary in ["none", "weights[0]=1,2,3"] {
            assert_eq!(fine(name, &page.replace('@', vary)).len(), 1, "{name}");
        }
        for (vary, cause) in [("wieghts[0]=1..3", "wieghts"), ("weights[0]=1,many", "many")] {
            let error = refused(name, &page.replace('@', vary));
            assert!(error.contains(&format!("{name}:{line}:")) && error.contains(cause), "{error}");
        }
    }
}

#[test]
fn the_claim_of_a_caption_is_checked_at_every_value_of_its_range() {
    let page = |values: &str| {
        format!(
            r#"```quorate vary="thresholds=3..5"
{{"version": 1, "protocol": "raft", "duration": 900, "faults": [{{"crash": "S5", "from": 0}}],
 "captions": [{{"values": "{values}", "claims": [{{"role": "leader"}}]}}]}}
```
"#
        )
    };
    assert_eq!(fine("captions.md", &page("3..4")), ["ok captions.md:1: 1 claim"]);
    let (code, lines, _) = verified(&site("false-caption", &[("a.md", &page("3..5"))]), "a.md");
    assert_eq!((code, lines.len()), (1, 1), "{lines:?}");
    assert!(lines[0].starts_with("broken a.md:3:") && lines[0].contains("`thresholds=5`"), "{lines:?}");
}

#[test]
fn since_after_at_is_refused() {
    let page =
        "\n<quorate-run open=\"sequence\" since=\"100\" at=\"50\" scenario=\"paxos/adopts\"></quorate-run>";
    let error = refused("since.html", page);
    assert!(error.contains("since.html:2:") && error.contains("`since` is 100 ms"), "{error}");
}

#[test]
fn an_unknown_option_is_refused() {
    let pages = [
        ("page.md", format!("```quorate varry=\"nodes=3..5\" title=\"Raft\"\n{RUN}\n```"), "varry"),
        ("page.md", format!("```quorate vary=none autoply\n{RUN}\n```"), "autoply"),
        ("page.rst", ".. quorate:: raft/in-both\n   :lable: Votes\n".to_owned(), "lable"),
        (
            "page.html",
            r#"<quorate-run scenario="raft/in-both" id="a" data-b="" opn="stage">"#.to_owned(),
            "opn",
        ),
    ];
    for (file, page, name) in pages {
        let (code, lines, errors) = verified(&site("unknown-option", &[(file, &page)]), file);
        assert_eq!((code, lines.len(), errors.len()), (2, 0, 1), "{page}: {lines:?} {errors:?}");
        assert!(errors[0].contains(&format!("`{name}` is not an option")), "{errors:?}");
    }
}

#[test]
fn a_claim_over_a_long_range_is_checked_at_every_value_or_has_no_verdict() {
    let checked = |last: u32, claim: &str| {
        let page = format!(
            r#"```quorate vary="faults[0].from=0..{last}"
{{"version": 1, "protocol": "raft", "nodes": 1, "clients": [], "duration": 60000, "faults": [{{"crash": "S1", "from": 0}}],
"captions": [{{"claims": [{claim}]}}]}}
```"#
        );
        let (code, lines, _) = verified(&site("long-range", &[("page.md", &page)]), "page.md");
        (code, lines.concat())
    };
    assert_eq!(checked(100, r#""clean""#), (0, "ok page.md:1: 1 claim".to_owned()));
    let (code, line) = checked(100, r#"{"fault": "crash", "from": 40.5, "by": 41.5, "at_most": 0}"#);
    assert!(code == 1 && line.contains("`faults[0].from=41`"), "{line}");
    let (code, line) = checked(59_000, r#""clean""#);
    assert!(code == 2 && line.starts_with("no verdict page.md:3: `captions[0]` has 59001 values"), "{line}");
}

#[test]
fn the_claims_of_captions_need_a_page_with_their_figure() {
    let run = r#"{"version": 1, "protocol": "raft", "duration": 900, "captions": [{"claims": ["clean"]}]}"#;
    let page = |vary: &str| format!(r#"<quorate-run src="a.json" {vary}></quorate-run>"#);
    let folder = site(
        "captions",
        &[
            ("figure/a.json", run),
            ("figure/b.html", &page("vary=none")),
            ("plain/a.json", run),
            ("plain/b.html", &page("")),
        ],
    );
    assert_eq!(verified(&folder, "figure").0, 0);
    for argument in ["figure/a.json", "plain/b.html", "plain"] {
        let (code, lines, _) = verified(&folder, argument);
        assert!(
            code == 2 && lines[0].starts_with("no verdict ") && lines[0].contains("`captions`"),
            "{lines:?}"
        );
        assert!(!lines.iter().any(|line| line.starts_with("ok")), "{lines:?}");
    }
}

#[test]
fn a_caption_with_claims_must_expect_the_violations_at_its_values() {
    let page = |claim: &str| {
        format!(
            r#"```quorate vary="faults[0].until=401,1100"
{{"version": 1, "protocol": "primary-backup", "seed": 6, "duration": 1600,
 "faults": [{{"partition": [["S1", "S2"]], "from": 400, "until": 401}}], "captions": [{{"claims": [{claim}]}}]}}
```"#
        )
    };
    let (code, lines, _) =
        verified(&site("unexpected", &[("a.md", &page(r#"{"role": "primary"}"#))]), "a.md");
    assert!(code == 1 && lines[0].contains("`faults[0].until=1100`, it is violated at "), "{lines:?}");
    fine("expected.md", &page(r#"{"violated": "anything", "at_most": 9}"#));
}
