[{ post: /deposits }, { post: /refunds }]
