/**
 * Every threshold that decides how logs are read and what is found in them, with its reason. They were set on runs of
 * real clusters; `scripts/judge-logs.ts` shows what a change does. Limits on size stand beside what they bound.
 */

// Who wrote a line, and when a log begins anew.
/** So many of the lines at least are alike in a layout; a collector may add a line of its own. */
export const NEARLY_ALL = 0.97;
/** Such a share of the lines decides where some always differ. */
export const MOST = 0.5;
/** Servers may write a lot that has no time stamp; what has fewer is no log. */
export const STAMPED_MIN = 0.2;
/** Nodes say the same things: such a share of the lines has its like under another name in the column of the writer. */
export const SHARED_KINDS_MIN = 0.15;
/** So many lines at most stand between a heading and the first line of its log. */
export const HEADING_NEAR_LINES = 8;
/** A heading has no more words; a sentence has. */
export const HEADING_WORDS_MAX = 4;
/** The next log in a text begins by more before the last line; threads that write at once may go back by less. */
export const NEXT_LOG_BACK_MIN_MS = 1000;
/** So many lines are the beginning of a log, or of what follows a silence. */
export const BEGINNING_LINES = 12;
/** So many of the first lines at least come back when a process starts again. */
export const SAME_BEGINNING_MIN = 3;
/** A process is not back sooner. */
export const RESTART_SILENCE_MIN_MS = 1000;

// Clocks of nodes against each other.
/** Shorter times without a line are no silence. */
export const SILENCE_MIN_MS = 400;
/** Offsets below this are taken for delays. */
export const OFFSET_MIN_MS = 200;
/** What two moments say of the clocks agrees when it differs by no more. */
export const AGREEMENT_MS = 300;
/** One of two nodes may have learned so much later of a moment that no other confirms. */
export const UNCONFIRMED_MS = 1000;
/** What it takes to believe in clocks that are apart. */
export const SUPPORT_MIN = 1.5;
/** The same where they are apart by little: it could as well be delays that are alike. */
export const SUPPORT_OF_LITTLE_MIN = 2.5;
/** Nodes of one cluster are mostly started within this time. */
export const STARTED_TOGETHER_MS = 5000;
/** What is logged within this time belongs to one moment, and counts once. */
export const MOMENT_MS = 4000;
/** The same said again within this time is still of the first moment. */
export const SAID_AGAIN_MS = 12_000;
/** Clocks that are kept in step are rarely further apart, so that the rest of an offset is a time zone. */
export const ZONE_TOLERANCE_MS = 1000;

// What a start, a stop and a silence look like.
/** While a process starts it says much, and misses whoever has not started yet. */
export const START_MS = 4000;
/** A log begins with a start when its first event is one, or nearly. */
export const BEGINS_WITH_START_MS = 2000;
/** So long at most a start may take until the process says that it is ready. */
export const SLOW_START_MS = 300_000;
/** What runs beside the server, such as its supervisor, may write so long before it. */
export const LATE_FIRST_START_MS = 60_000;
/** Some starts say the same for several parts at once. */
export const START_REPEATED_MS = 1000;
/** An orderly stop is announced no longer before it. */
export const STOP_ANNOUNCED_MS = 60_000;
/** Who gives way to another side restarts within this time. */
export const GIVING_WAY_MS = 600_000;
/** What a node writes at the edges of a silence may overlap with what others say of it. */
export const SILENCE_OVERLAP_MS = 1500;
/** The share of the time in which it was missed that a node must have been silent, and how long at least. */
export const SILENT_SHARE_MIN = 0.6;
export const SILENT_MIN_MS = 300;
/** Nobody is missed for standing still for less. */
export const STANDSTILL_MIN_MS = 1400;
/** The same for a pause of which the node itself tells. */
export const TOLD_PAUSE_MIN_MS = 1000;
/** Whole seconds and threads that write at once may go back by less. */
export const CLOCK_STEP_MIN_MS = 1500;

// When others miss a node.
/**
 * Complaints further apart are of two outages: some wait ten seconds for an answer, and two more until they ask
 * again.
 */
export const OUTAGE_GAP_MS = 15_000;
/** So long it may take until others notice that a node is gone, or back. */
export const NOTICED_MS = 15_000;
/** Nodes that fall silent together in the last moment were stopped with their logs. */
export const END_MS = 1000;
/** A suspicion becomes a certainty, or is taken back, within this time. */
export const SUSPICION_MS = 8000;
/** A quiet log may end so long before the others. */
export const QUIET_END_MS = 8000;
/** Stamps may be whole seconds. */
export const STAMP_STEP_MS = 1000;
/** So soon a node says that it is alone when it speaks again. */
export const ALONE_MS = 3000;
/** Between logs, differences up to this are the clocks' and not the order's. */
export const ORDER_TOLERANCE_MS = 1000;
/** Who loses a leader also misses that node so soon. */
export const SAME_LOSS_MS = 500;
/** Nobody waits so long for a member that is to come back by itself. */
export const LONG_GONE_MS = 3_600_000;

// What makes a failure.
/** Crashes no further apart are one incident. */
export const ONE_INCIDENT_MS = 60_000;
/** A leader that falls silent may be replaced so long before anybody says that it is gone. */
export const UNNOTICED_MS = 2000;
/** Some win an election, and cannot have their first decision confirmed. */
export const FAILED_AT_ONCE_MS = 500;
/** One election in vain may be chance. */
export const VAIN_ELECTIONS_MIN = 2;
/** Who leaves is alone for a moment. */
export const LEAVING_MS = 5000;
/** So soon the winner of an election is known. */
export const WINNER_KNOWN_MS = 1000;
/** Fewer changes are a fail-over and the way back. */
export const LEADER_CHANGES_MIN = 3;
/** Changes further apart have reasons of their own. */
export const FLAPPING_WINDOW_MS = 600_000;
/** A member that comes back so often is no single outage. */
export const RETURNS_MIN = 3;
/** So many elections in vain, by nodes that reach each other, stand in each other's way. */
export const LIVELOCK_ELECTIONS_MIN = 4;
/** Followers that lose their leader within this time lose it at once. */
export const AT_ONCE_MS = 1000;
/** A hand-over may take this long. */
export const HANDOVER_MS = 2000;
/** A server that has just started has not lost anything yet. */
export const YOUNG_SERVER_MS = 30_000;
/** So many slow writes are no accident. */
export const SLOW_MANY = 3;
/** A heartbeat that is late by less harms nobody. */
export const HEARTBEAT_LATE_MIN_MS = 50;
/** Smaller offsets only harm systems that rely on clocks. */
export const HARMFUL_OFFSET_MS = 500;
/** Two lines of one moment, by corrected clocks. */
export const SAME_MOMENT_MS = 300;
/** Shorter times explain nothing. */
export const TOLD_MIN_MS = 10;

// Causes, and how sure they are.
/** From this score on, what began first is the cause. */
export const SURE_SCORE = 0.8;
/** So much earlier a cause began clearly before another. */
export const CLEARLY_BEFORE_MS = 2000;
/** A cause may be noticed so long after its consequences. */
export const CONSEQUENCE_LATE_MS = 60_000;
/** A log that ends so long before the others does not show that its node was well. */
export const ENDED_EARLY_MS = 10_000;
/** Fewer nodes form no majority without one of them. */
export const NODES_MIN = 3;
/** A node without a log matters if others speak of it so near to the failure. */
export const MISSING_LOG_MS = 10_000;
/** A log that begins so shortly before the failure, or a line so near to a silence, may hide its cause. */
export const EDGE_MS = 2000;
/** Threads and time servers set a clock back by less. */
export const MIXED_STEP_MS = 5000;
/** Logs of one cluster begin and end together, or a clock is wrong. */
export const LOGS_APART_MS = 5000;
/** A line that nobody understands may tell the cause if it is so near. */
export const UNREAD_MS = 30_000;
/** A node that was silent for such a share of the pause at other times had nothing to say. */
export const SILENT_AS_LONG = 0.5;
/** General words never outdo a line that a format knows. */
export const UNREAD_SCORE_MAX = 0.6;
/** So many words of one frame are trouble even in a note. */
export const NOTE_STRENGTH_MIN = 3;

// How an answer tells it.
/** The same from several nodes, or again from one, within this time is told once. */
export const TOLD_TOGETHER_MS = 5000;
/** A new leader that begins so soon after a transfer or a shutdown was asked for follows from it. */
export const TRANSFER_MS = 10_000;
/** Shorter times between two events are not worth a word. */
export const TOLD_AFTER_MIN_MS = 500;
/** What happened so near to a moment that a question names. */
export const ASKED_NEAR_MS = 30_000;
/** An incident that takes a smaller share of the logs would be too small to see, and is drawn alone. */
export const DRAWN_SHARE_MIN = 0.15;
/** With so much of the time around it. */
export const DRAWN_AROUND_MS = 5000;
