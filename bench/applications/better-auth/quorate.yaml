service: node server.mjs
postgres: node server.mjs migrate
stubs: [mail]
setup:
  - { post: /api/auth/sign-up/email, headers: &origin { Origin: "http://app.test" }, json: { name: Ann, email: ann@example.com, password: long-enough-1 } }
  - { post: /api/auth/sign-in/magic-link, headers: *origin, json: { email: ann@example.com } }
  - { run: sh token.sh, save: { token: . } }
actions:
  - { get: '/api/auth/magic-link/verify?token=$token', times: 2 }
never:
  one link gave two sessions: select count(*) from session having count(*) > 1
