"""Creates a conference, and an organizer with an API token."""
import datetime

import django
from django.core.management import call_command

django.setup()
call_command("migrate", verbosity=0)
from django_scopes import scopes_disabled
from pretalx.event.models import Event
from pretalx.event.utils import create_organiser_with_team
from pretalx.person.models import User
from pretalx.person.models.auth_token import ENDPOINTS, WRITE_PERMISSIONS

with scopes_disabled():
    ann = User.objects.create_user(email="ann@example.com", name="Ann")
    User.objects.create_user(email="bob@example.com", name="Bob")
    organizer, _ = create_organiser_with_team(name="Club", slug="club", users=[ann])
    organizer.teams.update(all_events=True, can_change_event_settings=True, can_change_submissions=True)
    day = datetime.date(2040, 5, 1)
    event = Event.objects.create(name="Conf", slug="conf", organiser=organizer, email=ann.email, date_from=day, date_to=day)
    token = ann.api_tokens.create(name="test", token="ann", endpoints=dict.fromkeys(ENDPOINTS, WRITE_PERMISSIONS))
    token.events.add(event)
