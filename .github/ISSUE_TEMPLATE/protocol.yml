name: A protocol or an explanation is wrong · 协议或讲解有误
description: Report a simulation, explanation or translation that does not match its source. · 运行、讲解或译文与出处不符。
labels: [bug]
body:
  - type: textarea
    id: link
    attributes:
      label: Link to the run or chapter · 对应运行或章节的链接
      description: >-
        Pause at the incorrect step, choose *Share* and copy the link. Note that property violations are expected if
        a flaw is enabled or quorums do not overlap.
        请在该步骤暂停，点击“分享”并复制链接。开启缺陷或法定人数不相交时，性质被破坏属于预期行为。
    validations:
      required: true
  - type: textarea
    id: expected
    attributes:
      label: What is the correct behaviour or wording? · 正确的应该是什么？
    validations:
      required: true
  - type: input
    id: source
    attributes:
      label: Paper and section · 论文及章节
