site_name: Runs
plugins: [search, quorate]
