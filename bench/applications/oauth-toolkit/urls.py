from django.contrib.auth.models import User
from django.http import JsonResponse
from django.urls import path
from oauth2_provider.decorators import protected_resource
from oauth2_provider.models import Application
from oauth2_provider.views import RevokeTokenView, TokenView


def register(request):
    User.objects.create_user("ann", password="test")
    Application.objects.create(client_type="confidential", authorization_grant_type="password", **request.POST.dict())
    return JsonResponse({})


@protected_resource()
def report(request):
    return JsonResponse({"authorized": True})


urlpatterns = [path("clients", register), path("token", TokenView.as_view()), path("revoke", RevokeTokenView.as_view()), path("report", report)]
