"""Two customers have the same two products in their baskets, in opposite orders. Their sessions have fixed keys."""
import os

import django
from django.core.management import call_command

django.setup()
call_command("migrate", verbosity=0)
from django.contrib.auth.models import User
from django.contrib.sessions.models import Session
from django.test import Client
from oscar.core.loading import get_model

create = lambda model, **fields: get_model(*model.split(".")).objects.create(**fields)
kind = create("catalogue.ProductClass", name="ticket", requires_shipping=False)
partner = create("partner.Partner", name="shop")
for title in "xy":
    product = create("catalogue.Product", title=title, product_class=kind)
    create("partner.StockRecord", product=product, partner=partner, partner_sku=title, price=10, num_in_stock=5)
for name, products in [("ann", [1, 2]), ("bob", [2, 1])]:
    client = Client()
    client.force_login(User.objects.create_user(name, f"{name}@example.com"))
    for product in products:
        client.post(f"/basket/add/{product}/", {"quantity": 1})
    client.get("/checkout/shipping-method/")
    Session.objects.filter(pk=client.session.session_key).update(session_key=f"5k2m8x1q7w4e9r3t6y0session{name}")
