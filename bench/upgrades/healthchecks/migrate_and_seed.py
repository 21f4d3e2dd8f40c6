"""Runs `manage.py migrate`, and gives a new database a user with an API key."""
import os

import django
from django.core.management import call_command

os.environ["DJANGO_SETTINGS_MODULE"] = "hc.settings"
django.setup()
call_command("migrate")

from django.contrib.auth.models import User
from hc.accounts.views import _make_user

if not User.objects.exists():
    user = _make_user("ann@example.com", "Europe/Kiev")
    user.set_password("correct-horse")
    user.save()
    user.project_set.update(api_key="benchmark-key-with-32-characters")
