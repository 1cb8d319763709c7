name: Feature request · 建议
description: Suggest a new protocol, lesson or feature. · 希望增加的协议、课程或功能。
labels: [enhancement]
body:
  - type: textarea
    id: aim
    attributes:
      label: What do you want to show or find out? · 你想演示或弄清什么？
    validations:
      required: true
  - type: textarea
    id: link
    attributes:
      label: Link to the most similar existing run · 目前最接近的运行链接
