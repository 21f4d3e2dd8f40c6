"""A ticket shop with races in its signup, orders, refunds and vouchers. Its workers never have work."""
import os
import time

import psycopg2
from celery import Celery
from flask import Flask, abort, request

web = Flask(__name__)
jobs = Celery("app", broker=os.environ["REDIS_URL"])
jobs.conf.beat_schedule = {"expire": {"task": "app.expire_holds", "schedule": 60}}
connection = None


def sql(statement, *values):
    global connection
    if connection is None or connection.closed:
        connection = psycopg2.connect(os.environ["DATABASE_URL"])
        connection.autocommit = True
    with connection.cursor() as cursor:
        cursor.execute(statement, values)
        return cursor.fetchall() if cursor.description else []


def one(statement, *values):
    return (sql(statement, *values) or abort(404))[0]


def current_user():
    return one("select name from users where name = %s", request.authorization.token)[0]


@web.get("/events")
def list_events():
    return sql("select * from events order by id")


@web.get("/events/<int:event>")
def show_event(event):
    reviews = sql("select author, stars from reviews where event = %s order by author", event)
    return {"event": one("select * from events where id = %s", event), "reviews": reviews}


@web.get("/account")
def show_account():
    user = current_user()
    orders = sql("select * from orders where buyer = %s order by id", user)
    return {"user": one("select * from users where name = %s", user), "orders": orders}


@web.post("/users")
def sign_up():
    if sql("select 1 from users where name = %s", request.json["name"]):
        abort(409)
    sql("insert into users (name) values (%s)", request.json["name"])
    return {}, 201


@web.post("/deposits")
def deposit():
    sql("update users set balance = balance + %s where name = %s", request.json["amount"], current_user())
    return {}, 201


@web.post("/redemptions")
def redeem():
    user, code = current_user(), request.json["code"]
    [amount] = one("select amount from vouchers where code = %s and not used", code)
    with connection:
        sql("update vouchers set used = true where code = %s", code)
        sql("update users set balance = balance + %s where name = %s", amount, user)
    return {}, 201


@web.post("/events/<int:event>/orders")
def order(event):
    user = current_user()
    seats, price = one("select seats, price from events where id = %s and seats > 0", event)
    with connection:
        one("update users set balance = balance - %s where name = %s and balance >= %s returning 1", price, user, price)
        sql("update events set seats = %s where id = %s", seats - 1, event)
        [number] = one("insert into orders (buyer, event, price) values (%s, %s, %s) returning id", user, event, price)
    return {"id": number}, 201


@web.post("/orders/<int:number>/refund")
def refund(number):
    user = current_user()
    event, price = one("select event, price from orders where id = %s and buyer = %s and not refunded", number, user)
    sql("update orders set refunded = true where id = %s", number)
    sql("update users set balance = balance + %s where name = %s", price, user)
    sql("update events set seats = seats + 1 where id = %s", event)
    return {}


@web.put("/events/<int:event>/review")
def review(event):
    upsert = "insert into reviews values (%s, %s, %s) on conflict (event, author) do update set stars = excluded.stars"
    sql(upsert, event, current_user(), request.json["stars"])
    return {}


@jobs.task
def expire_holds():
    sql("delete from holds where expires_at < now()")


if __name__ == "__main__":
    while True:
        for [export] in sql("select id from exports where not done"):
            sql("update exports set done = true where id = %s", export)
        time.sleep(1)
