service: ./miniflux
postgres: ./miniflux -migrate
env:
  LISTEN_ADDR: 127.0.0.1:$PORT
  CREATE_ADMIN: '1'
  ADMIN_USERNAME: ann
  ADMIN_PASSWORD: correct-horse
  DISABLE_SCHEDULER_SERVICE: '1'
  FETCHER_ALLOW_PRIVATE_NETWORKS: '1'
stubs:
  feeds:
    GET /feed*:
      headers: { Content-Type: application/rss+xml }
      body: >-
        <rss version="2.0"><channel><title>News</title><language>en</language>
        <item><guid>1</guid><title>First</title><enclosure url="http://example.com/1.mp3" type="audio/mpeg" length="1"/></item>
        <item><guid>2</guid><title>Second</title></item></channel></rss>
setup:
  - post: /v1/api-keys
    headers: { Authorization: Basic YW5uOmNvcnJlY3QtaG9yc2U= }
    json: { description: bench }
    save: { token: token }
scan:
  recording:
    - { post: /v1/categories, headers: &key { X-Auth-Token: $token }, json: { title: Work }, save: { category: id } }
    - { post: /v1/feeds, headers: *key, json: { feed_url: $FEEDS_URL/feed.xml, category_id: $category }, save: { feed: feed_id } }
    - { get: /v1/feeds/$feed/entries, headers: *key, save: { entry: entries.0.id } }
    - { put: /v1/entries, headers: *key, json: { entry_ids: [$entry], status: read } }
    - { put: /v1/feeds/$feed, headers: *key, json: { title: Daily } }
    - { put: /v1/feeds/$feed/refresh, headers: *key }
    - { get: /v1/entries, headers: *key }
    - { get: /v1/feeds, headers: *key }
    - { get: /v1/me, headers: *key }
