"""Django's query methods as a check and a separate write. Without concurrency, they give the same results."""
from django.db.models import Expression, F


def get_or_create(rows):
    def call(defaults=None, **lookup):
        try:
            return rows.get(**lookup), False
        except rows.model.DoesNotExist:
            values = {name: value for name, value in lookup.items() if "__" not in name}
            return rows.create(**{**values, **(defaults or {})}), True

    return call


def update_or_create(rows):
    def call(defaults=None, **lookup):
        row, is_new = get_or_create(rows)(defaults, **lookup)
        if not is_new:
            for name, value in (defaults or {}).items():
                setattr(row, name, value)
            row.save()
        return row, is_new

    return call


def update(rows):
    def call(**values):
        computed = {name: value for name, value in values.items() if isinstance(value, (Expression, F))}
        found = list(rows.values_list("pk", *computed.values()))
        for key, *results in found:
            rows.model._base_manager.filter(pk=key).update(**{**values, **dict(zip(computed, results))})
        return len(found)

    return call
