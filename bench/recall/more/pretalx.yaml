# The organizer adds a room with a fixed GUID, and an access code.
- { post: /api/events/conf/rooms/, headers: *ann, json: { name: { en: Annex }, guid: 1b4e28ba-2fa1-41d2-883f-0016d3cca427 } }
- { post: /api/events/conf/access-codes/, headers: *ann, json: { code: FRIENDS } }
