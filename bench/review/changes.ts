/** The changes on which `scan --since` is measured. A model chose them from the source, before their first run. */

/** Replaces the first occurrence of a text. An empty text creates the file. */
export type Edit = readonly [path: string, text: string, replacement: string];

export interface Project {
  /** The name of a scan subject, and of its Python package. */
  readonly name: string;
  /** Each removes a lock, a transaction or a constraint. */
  readonly harmful: Readonly<Record<string, readonly Edit[]>>;
  readonly harmless: Readonly<Record<string, readonly Edit[]>>;
  /** The part of the scan that is run in short calls. */
  readonly shard: string;
  /** A route of the release that races with itself, an edit that does not fix that, and a further one that does. */
  readonly fix: { readonly route: string; readonly attempts: readonly (readonly Edit[])[] };
}

function migration(folder: string, app: string, previous: string, operation: string): Edit {
  const text = `from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("${app}", "${previous}")]
    operations = [migrations.${operation}]
`;
  return [`${folder}/migrations/0999_change.py`, '', text];
}

const OSCAR: Project = {
  name: 'oscar',
  shard: '1/4',
  fix: {
    route: 'POST /accounts/wishlists/add/:id/',
    attempts: [
      [
        [
          'oscar/apps/customer/wishlists/views.py',
          'wishlists = request.user.wishlists.all()[:1]',
          'wishlists = request.user.wishlists.select_for_update()[:1]',
        ],
      ],
      [
        [
          'oscar/apps/customer/wishlists/views.py',
          'wishlists = request.user.wishlists.select',
          'type(request.user._wrapped).objects.select_for_update().get(pk=request.user.pk)\n            wishlists = request.user.wishlists.select',
        ],
      ],
    ],
  },
  harmful: {
    'counter-update': [
      [
        'oscar/apps/analytics/receivers.py',
        'affected = record.update(**{field_name: F(field_name) + increment})',
        'old = record.values_list(field_name, flat=True).first() or 0\n    affected = record.update(**{field_name: old + increment})',
      ],
    ],
    'lock-order': [['oscar/apps/order/utils.py', 'key=lambda line: line.stockrecord_id', 'key=lambda line: line.pk']],
    'atomic-requests': [['settings.py', ', "ATOMIC_REQUESTS": True', '']],
    'unique-review': [
      ['oscar/apps/catalogue/reviews/abstract_models.py', '        unique_together = (("product", "user"),)\n', ''],
      migration(
        'oscar/apps/catalogue/reviews',
        'reviews',
        '0005_productreview_code',
        'AlterUniqueTogether("productreview", set())',
      ),
    ],
    'unique-order': [
      ['oscar/apps/order/abstract_models.py', 'db_index=True, unique=True', 'db_index=True'],
      migration(
        'oscar/apps/order',
        'order',
        '0021_billingaddress_code_shippingaddress_code',
        'AlterField("order", "number", models.CharField(max_length=128, db_index=True))',
      ),
    ],
  },
  harmless: {
    condition: [['oscar/apps/wishlists/abstract_models.py', 'if len(lines) == 0:', 'if not lines:']],
    message: [['oscar/apps/catalogue/reviews/views.py', 'Thank you for reviewing', 'Thanks for reviewing']],
    helper: [
      [
        'oscar/apps/basket/abstract_models.py',
        'max(0, line.quantity + quantity)',
        'at_least_zero(line.quantity + quantity)',
      ],
      [
        'oscar/apps/basket/abstract_models.py',
        'class AbstractBasket(',
        'def at_least_zero(number):\n    return max(0, number)\n\n\nclass AbstractBasket(',
      ],
    ],
    log: [['oscar/apps/analytics/receivers.py', 'when recording a user order.")', 'for order %s.", order.number)']],
    template: [['oscar/templates/oscar/checkout/thank_you.html', 'Continue shopping', 'Keep shopping']],
  },
};

const PRETALX: Project = {
  name: 'pretalx',
  shard: '1/10',
  fix: {
    route: 'POST /api/events/conf/tags/',
    attempts: [
      [
        [
          'pretalx/api/serializers/submission.py',
          'existing_tags.filter(tag=value).exists()',
          'existing_tags.filter(tag=value).count()',
        ],
      ],
      [
        [
          'pretalx/api/serializers/submission.py',
          '        return super().create(validated_data)',
          '        tag, created = self.event.tags.get_or_create(tag=validated_data["tag"], defaults=validated_data)\n        if not created:\n            raise exceptions.ValidationError({"tag": ["Tag already exists in event."]})\n        return tag',
        ],
      ],
    ],
  },
  harmful: {
    'release-transaction': [['pretalx/schedule/services.py', 'with transaction.atomic():', 'if True:']],
    'mail-transaction': [['pretalx/mail/models.py', '    @transaction.atomic\n', '']],
    'unique-tag': [
      ['pretalx/submission/models/tag.py', 'unique_together = (("event", "tag"),)', 'unique_together = ()'],
      migration('pretalx/submission', 'submission', '0087_question_limit_teams', 'AlterUniqueTogether("tag", set())'),
    ],
    'unique-speaker': [
      [
        'pretalx/submission/models/submission.py',
        'unique_together = (("submission", "user"),)',
        'unique_together = ()',
      ],
      migration(
        'pretalx/submission',
        'submission',
        '0087_question_limit_teams',
        'AlterUniqueTogether("speakerrole", set())',
      ),
    ],
    'unique-version': [
      ['pretalx/schedule/models/schedule.py', 'unique_together = (("event", "version"),)', 'unique_together = ()'],
      migration(
        'pretalx/schedule',
        'schedule',
        '0017_created_updated_everywhere',
        'AlterUniqueTogether("schedule", set())',
      ),
    ],
  },
  harmless: {
    message: [['pretalx/api/serializers/submission.py', 'Tag already exists in event.', 'The event has this tag.']],
    condition: [
      ['pretalx/api/serializers/room.py', 'if availabilities_data is not None:', 'if availabilities_data != None:'],
    ],
    keyword: [
      [
        'pretalx/submission/models/submission.py',
        'User.objects.get(email__iexact=email)',
        'User.objects.all().get(email__iexact=email)',
      ],
    ],
    variable: [
      [
        'pretalx/api/views/schedule.py',
        'serializer.validated_data.get("comment")',
        'serializer.validated_data.get("comment", None)',
      ],
    ],
    import: [
      ['pretalx/api/serializers/schedule.py', '\nfrom ', '\nimport logging\n\nfrom '],
      [
        'pretalx/api/serializers/schedule.py',
        '        result = super().update(instance, validated_data)\n',
        '        result = super().update(instance, validated_data)\n        logging.debug("slot %s changed", instance.pk)\n',
      ],
    ],
  },
};

export const PROJECTS: readonly Project[] = [OSCAR, PRETALX];
