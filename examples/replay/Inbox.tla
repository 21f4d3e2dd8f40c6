---- MODULE Inbox ----
\* Delivers numbered messages once and in order, although the network reorders and duplicates them.
EXTENDS Naturals, Sequences
CONSTANT Count
VARIABLES buffered, delivered

Init == buffered = {} /\ delivered = <<>>

Receive(n) ==
  /\ buffered' = IF n > Len(delivered) THEN buffered \union {n} ELSE buffered
  /\ UNCHANGED delivered

Deliver(n) ==
  /\ n \in buffered
  /\ n = Len(delivered) + 1
  /\ buffered' = buffered \ {n}
  /\ delivered' = Append(delivered, n)

Next == \E n \in 1 .. Count : Receive(n) \/ Deliver(n)

InOrder == \A i \in DOMAIN delivered : delivered[i] = i
====
