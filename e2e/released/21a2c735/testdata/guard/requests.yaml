[{ post: /buy }]
