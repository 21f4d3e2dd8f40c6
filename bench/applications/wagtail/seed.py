"""Creates an editor whose session has a fixed key."""
import django
from django.core.management import call_command

django.setup()
call_command("migrate", verbosity=0)
from django.contrib.auth.models import User
from django.contrib.sessions.models import Session
from django.test import Client

Client().force_login(User.objects.create_superuser("ann"))
Session.objects.update(session_key="sessionann")
