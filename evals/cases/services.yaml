topic: services

# The seeds select a different bug for each case.
cases:
  - id: service-test-1
    headline: true
    generate: { family: service-test, size: 4, seed: 1 }
  - id: service-test-2
    headline: true
    generate: { family: service-test, size: 4, seed: 2 }
  - id: service-test-3
    headline: true
    generate: { family: service-test, size: 4, seed: 7 }
  - id: service-test-4
    headline: true
    large: true
    generate: { family: service-test, size: 4, seed: 3 }
  - id: upgrade-cookie-format
    large: true
    source: docs/services/upgrades.md
    question: >-
      A shop keeps the cart in a cookie, and sends its item to a warehouse at checkout. The deployed version writes the cookie as "book", and reads the whole
      value as the item. The new version writes "v2:book", and removes the prefix if there is one. The load balancer has no sticky sessions.
      Give rolling (holds or violated): does every checkout send the right item during a rolling deployment?
      Give rollback (holds or violated): does it after a rollback of the code?
    answer: { rolling: violated, rollback: violated }
    grading: { rolling: verdict, rollback: verdict }
    wrong: { rolling: holds, rollback: holds }
    calls:
      - tool: test_service
        input: { file: quorate.yaml, upgrade_from: old }
        finds: { rolling: verdict, rollback: upgrade.rollback }
        files:
          quorate.yaml: '{ service: node shop.cjs, stubs: [warehouse], actions: [[{ post: /cart }, { post: /checkout }]] }'
          prefix.json: '"v2:"'
          old/prefix.json: '""'
          shop.cjs: &shop |
            const prefix = require('./prefix.json');
            require('node:http').createServer(async ({ url, headers }, response) => {
              if (url === '/cart') response.setHeader('set-cookie', `cart=${prefix}book`);
              else await fetch(process.env.WAREHOUSE_URL, { method: 'POST', body: headers.cookie.slice(5).replace(prefix, '') });
              response.end();
            }).listen(process.env.PORT);
          old/shop.cjs: *shop
