# admin.sh HOST is-clustered NODES | create NODES QUEUE | leads QUEUE
# erl_call replaces rabbitmqctl, which starts an Erlang VM for each call.
set -e
host=$1

is_true() {
  result=$(echo "$1." | erl_call -sname "rabbit@$host" -r -e)
  echo "$result"
  [ "$result" = '{ok, true}' ]
}

is_clustered() {
  is_true "rabbit:is_running() andalso length([N || N <- nodes(), rabbit:is_running(N)]) + 1 == $1
    andalso rabbit_node_monitor:partitions() == []"
}

case $2 in
is-clustered) is_clustered "$3" ;;
create)
  # A queue gets replicas only on the nodes that have joined.
  is_clustered "$3"
  [ "$4" = quorum ] || is_true 'ok == rabbit_policy:set(<<"/">>, <<"mirror">>, <<"mirrored">>,
    [{<<"ha-mode">>, <<"all">>}, {<<"ha-sync-mode">>, <<"automatic">>}], 0, <<"queues">>, <<"guest">>)'
  python3 client.py "$host" "$4" create
  ;;
leads)
  is_true "{ok, Q} = rabbit_amqqueue:lookup(rabbit_misc:r(<<\"/\">>, queue, <<\"$3\">>)),
    case amqqueue:get_pid(Q) of
      {Name, _} -> ra_leaderboard:lookup_leader(Name) == {Name, node()};
      Pid -> node(Pid) == node()
    end"
  ;;
*) exit 2 ;;
esac
