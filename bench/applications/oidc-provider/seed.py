"""Creates a client and one authorization code."""
import django
from django.core.management import call_command

django.setup()
call_command("migrate", verbosity=0)
from django.contrib.auth.models import User
from oidc_provider.models import Client, Code

client = Client.objects.create(client_id="shop", client_secret="test", jwt_alg="HS256", redirect_uris=["http://shop.test/"])
user = User.objects.create_user("ann")
Code.objects.create(client=client, user=user, code="c1", scope=["openid"], is_authentication=True, expires_at="2100-01-01T00:00Z")
