environment: quorate.yaml
upgrade: { from: ../old }
setup:
  - { post: /clients, form: { client_id: shop, client_secret: test } }
actions:
  - - { post: /token, form: { grant_type: password, username: ann, password: test, client_id: shop, client_secret: test }, save: { token: access_token } }
    - { get: /report, headers: { Authorization: Bearer $token } }
