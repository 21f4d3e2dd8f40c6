from django.http import JsonResponse
from django.urls import path


def cart(request):
    if request.method == "POST":
        request.session["item"] = request.POST["item"]
    return JsonResponse({"item": request.session.get("item")})


urlpatterns = [path("cart", cart)]
