# Scenarios of revision 2025-11-25 that quorate cannot pass, because each needs a tool, resource or prompt with a fixed
# name. All except the last group run against the fixture server instead.
server:
  - completion-complete
  - tools-call-simple-text
  - tools-call-image
  - tools-call-audio
  - tools-call-embedded-resource
  - tools-call-mixed-content
  - tools-call-error
  - tools-call-with-progress
  - tools-call-with-logging
  - resources-read-text
  - resources-read-binary
  - resources-templates-read
  - prompts-get-simple
  - prompts-get-with-args
  - prompts-get-embedded-resource
  - prompts-get-with-image
  # Capabilities that quorate does not declare: logging and resource subscriptions.
  - logging-set-level
  - resources-subscribe
  - resources-unsubscribe
  # Requests from the server to the client, which quorate never sends.
  - tools-call-sampling
  - tools-call-elicitation
  - elicitation-sep1034-defaults
  - elicitation-sep1330-enums
