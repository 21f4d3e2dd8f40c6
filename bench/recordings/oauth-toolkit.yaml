# A client gets a token, refreshes it and revokes it.
- { post: /clients, form: { client_id: shop, client_secret: test } }
- { post: /token, form: { grant_type: password, username: ann, password: test, client_id: shop, client_secret: test }, save: { refresh: refresh_token } }
- { post: /token, form: { grant_type: refresh_token, refresh_token: $refresh, client_id: shop, client_secret: test }, save: { token: access_token, next: refresh_token } }
- { get: /report, headers: { Authorization: Bearer $token } }
- { post: /revoke, form: { token: $next, client_id: shop, client_secret: test } }
