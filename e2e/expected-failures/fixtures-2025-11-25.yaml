# The HTTP server is stateless, so in the 2025 revisions it has no stream for requests to the client.
server:
  - tools-call-sampling
  - tools-call-elicitation
  - elicitation-sep1034-defaults
  - elicitation-sep1330-enums
