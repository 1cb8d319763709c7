name: Bug report · 功能故障
description: Report a problem with the playground, an embedded run, the CLI or a package. · 页面、嵌入、命令行或软件包出了问题。
labels: [bug]
body:
  - type: textarea
    id: link
    attributes:
      label: Link to the run · 运行链接
      description: >-
        Pause where the problem occurs, choose *Share* and copy the link, or run `quorate link FILE`.
        The link contains the whole scenario.
        If the problem does not involve a run, provide the command or URL instead.
        请在出错处暂停，点击“分享”并复制链接，或执行 `quorate link FILE`。链接包含完整的场景；若不涉及运行，请给出命令或网址。
    validations:
      required: true
  - type: textarea
    id: what
    attributes:
      label: What happened, and what did you expect? · 实际结果和预期结果
    validations:
      required: true
  - type: input
    id: where
    attributes:
      label: Browser and operating system, or the output of `quorate --version` · 浏览器和操作系统，或 `quorate --version` 的输出
