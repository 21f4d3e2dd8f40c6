"""Adds a country and a voucher."""
import datetime

import django

django.setup()
from django.utils import timezone
from oscar.core.loading import get_model

create = lambda model, **fields: get_model(*model.split(".")).objects.create(**fields)
create("address.Country", iso_3166_1_a2="GB", name="UK", printable_name="UK", is_shipping_country=True)
products = create("offer.Range", name="all", includes_all_products=True)
condition = create("offer.Condition", range=products, type="Count", value=1)
benefit = create("offer.Benefit", range=products, type="Percentage", value=10)
offer = create("offer.ConditionalOffer", name="Tenth", offer_type="Voucher", condition=condition, benefit=benefit)
now, year = timezone.now(), datetime.timedelta(days=365)
create("voucher.Voucher", name="Tenth", code="TENTH", start_datetime=now - year, end_datetime=now + year).offers.add(offer)
