# These are recommendations, not requirements. The fixture server's lists never change, so it sends no change
# notifications. quorate does not declare listChanged, so the suite skips both checks for it.
server:
  - server-stateless:sep-2575-server-sends-tools-list-changed-on-subscription
  - server-stateless:sep-2575-server-sends-prompts-list-changed-on-subscription
