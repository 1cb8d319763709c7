- id: quorate-verify
  name: quorate verify
  description: Replays the runs in your pages, and fails if a claim or a story no longer comes true.
  entry: quorate verify
  # A changed page may have no runs, which gives no verdict, and a changed scenario may break any page.
  pass_filenames: false
  args: [.]
  language: rust
  files: \.(md|markdown|mdx|html?|rst|ipynb|json)$
