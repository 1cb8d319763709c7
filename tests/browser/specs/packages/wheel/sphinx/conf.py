project = "Runs"
extensions = ["myst_parser", "quorate_playground.sphinx"]
