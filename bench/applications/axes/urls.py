from django.contrib.auth import authenticate
from django.http import JsonResponse
from django.urls import path


def login(request):
    return JsonResponse({"authenticated": authenticate(request, **request.POST.dict()) is not None})


urlpatterns = [path("login", login)]
