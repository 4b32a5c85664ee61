/*
 * Aeron's election with Gavel's patches, on three nodes, for the model checker Spin. ElectionModelTest runs it.
 * docs/internals/election-model.md says what it checks, and what it leaves out.
 *
 * Sizes:  -DTERMS       the newest term. The venue begins in term 0.
 *         -DENTRIES     the longest log. It begins with one entry.
 *         -DPOWER_CUTS  how often a node loses the end of its log.
 *         -DLOST_DISKS  how often a node comes back blank, or from an older copy.
 *         -DRESIZED     1 to begin just after a venue of one node has grown to three.
 *         -DLOST_TERMS  1 if a power cut may take stored terms too, as on a node of an older build. An epoch may then
 *                       begin later than it should.
 * -DWITHOUT=RULE takes one of these rules out.
 */
#define STORED_TERM            1  /* A follower counts only once it has stored its leader's term. */
#define MATCHED_LOG            2  /* The length of a log of another term does not count. */
#define TERM_BEFORE_COPY       3  /* A node stores an older term before it copies that term's entries. */
#define TERM_BEFORE_CATCH_UP   4  /* The same for its leader's term. */
#define VOTE_BY_STORED_TERM    5  /* It votes by its last stored term, not by the last that it has executed. */
#define SAME_BEGINNING         6  /* It drops a last term that begins otherwise in the leader's log. */
#define NO_CUT_IN_OWN_TERM     7  /* A late announcement cuts nothing of the leader's own term. */
#define COMMIT_OF_OWN_TERM     8  /* A follower heeds only commit positions of the term that it follows. */
#define HELD_VOTE              9  /* It follows no leader of an older term than it has voted in. */
#define DOUBT_DOES_NOT_VOTE   10  /* A node in doubt votes only for a candidate that promises an epoch. */
#define DOUBT_DOES_NOT_LEAD   11  /* It leads only with that promise. */
#define PROMISE_SPREADS       12  /* Whoever hears the promise is in doubt. */
#define BLANK_IS_IN_DOUBT     13  /* A blank node stays in doubt while it copies the log. */
#define LOST_VOTES_NEED_ALL   14  /* A node that has lost its votes takes part only in a ballot of all. */
#define CONFIRMED_LEADER      15  /* It follows only a leader that both other nodes have confirmed since its loss. */
#define LOG_FLOOR             16  /* A new member leads only with all that the former members executed. */
#define LOG_BEFORE_TERM       17  /* A node's disk has its log before the node stores a new term. */

/* A snapshot only keeps a leader from appending. A search without any reaches the same logs, in fewer states. */
#ifndef SNAPSHOTS
#define SNAPSHOTS 1
#endif

#ifndef WITHOUT
#define WITHOUT 0
#endif
#ifndef LOST_TERMS
#define LOST_TERMS 0
#endif
#define has(rule) (WITHOUT != rule)

#define min(a, b) ((a) < (b) -> (a) : (b))
#define max(a, b) ((a) > (b) -> (a) : (b))

/* A log is a number with four bits for each entry: the entry's term, and whether it begins an epoch. */
#define EPOCH 8
#define entryAt(log, position) ((log >> 4 * (position)) & 15)
#define prefix(log, count) (log & ((1 << 4 * (count)) - 1))

mtype = { CANVASSING, CANDIDATE, LEADER, COPYING, FOLLOWING, PLAIN, WITH_EPOCH, OF_ALL };

typedef Node
{
    /* On its disk. */
    int log;
    byte length = 1;
    byte lastTerm;          /* The recording log has each term up to this one, also those without entries. */
    byte vote;
    bit isInDoubt;
    bit hasLostVotes;

    /* In its memory. */
    bit namesOlderTerm;     /* Only without VOTE_BY_STORED_TERM. */
    mtype role = CANVASSING;
    mtype ballot;
    byte votes;             /* One bit for each other node. */
    byte term;              /* That it leads, follows or copies. */
    byte leader;
    byte goal;              /* The end of a copy, or of catching up. */
    byte commit;
    bit isInSnapshot        /* Of a leader, which then appends nothing. */
}

Node node[3];

/* Where each term begins in a node's log. */
byte bases[3 * (TERMS + 1)];
#define base(n, termId) bases[3 * (termId) + n]

byte powerCuts;
byte lostDisks;

/*
 * The newest term that the others name to the node which has lost its votes. They answer at the moment of the loss,
 * which is the worst case: a later answer can only name a newer term, and an earlier one is not taken.
 */
byte confirmedTerm;

/* For the checks alone: the terms that have had a leader, and what was executed in each. */
byte ledTerms = 1;
int executed[TERMS + 1];
byte executedLength[TERMS + 1];

hidden byte eachNode, eachTerm, place, termEnd, mine, theirs, isKept;

#define me node[_pid]
#define isInOffice(n) (node[n].role == LEADER && node[n].length > base(n, node[n].term))
#define follows(n, id) (n.role == FOLLOWING && n.leader == id && node[id].role == LEADER && n.term == node[id].term)
#define endOfTerm(n, termId) (termId < node[n].lastTerm -> base(n, termId + 1) : node[n].length)
#define namedTerm(n) (n.lastTerm - n.namesOlderTerm)
#define hasBetterLog(a, b) (namedTerm(a) > namedTerm(b) || namedTerm(a) == namedTerm(b) && a.length > b.length)

/*
 * Each leader that executes has all that was executed in older terms. Otherwise a later epoch begins just where its log
 * parts from that, so that nothing else is executed under the ids of what was lost.
 */
inline checkNothingIsLost()
{
    for (eachNode : 0 .. 2)
    {
        for (eachTerm : 0 .. TERMS)
        {
            place = 0;
            do
            :: place < node[eachNode].length &&
                entryAt(node[eachNode].log, place) == entryAt(executed[eachTerm], place) -> place++
            :: else -> break
            od;
            isKept = node[eachNode].commit == 0 || eachTerm >= node[eachNode].term || place >= executedLength[eachTerm];
            do
            :: LOST_TERMS && place < node[eachNode].length && entryAt(node[eachNode].log, place) <= EPOCH + eachTerm ->
                place++
            :: else -> break
            od;
            isKept = isKept || entryAt(node[eachNode].log, place) > EPOCH + eachTerm ||
                place == node[eachNode].length && node[eachNode].isInDoubt && !isInOffice(eachNode);
            assert(isKept)
        }
    }
    skip
}

/* A leader and one follower are a majority. To execute at once is the worst that the leader can do. */
inline countAt(n, position)
{
    node[n].commit = max(node[n].commit, min(position, node[n].length));
    eachTerm = node[n].term;
    executedLength[eachTerm] = node[n].commit;
    executed[eachTerm] = prefix(node[n].log, node[n].commit);
    checkNothingIsLost()
}

inline add(entry)
{
    me.log = me.log | (entry) << 4 * me.length;
    me.length++
}

inline cutTo(position)
{
    me.length = position;
    me.log = prefix(me.log, me.length)
}

inline storeTerm(termId, position)
{
    for (eachTerm : me.lastTerm + 1 .. termId)
    {
        base(_pid, eachTerm) = position;
        me.lastTerm = eachTerm
    }
    me.namesOlderTerm = 0
}

inline dropLastTerm()
{
    eachTerm = me.lastTerm;
    base(_pid, eachTerm) = 0;
    me.lastTerm--;
    me.namesOlderTerm = 0
}

inline dropEntriesFrom(first)
{
    cutTo(first);
    do
    :: base(_pid, me.lastTerm) > me.length -> dropLastTerm()
    :: else -> break
    od;
    skip
}

/* After a timeout, an error or a kill. */
inline canvass()
{
    me.vote = max(me.vote, me.lastTerm);
    me.role = CANVASSING;
    me.ballot = 0;
    me.votes = 0;
    me.term = 0;
    me.leader = 0;
    me.goal = 0;
    me.commit = 0;
    me.isInSnapshot = 0
}

inline stand(kind)
{
    me.vote++;
    me.role = CANDIDATE;
    me.ballot = kind;
    me.isInDoubt = me.isInDoubt || kind != PLAIN
}

#define mayStand (me.role == CANVASSING && me.vote < TERMS)
#define mayTakePartIn(kind) (!me.hasLostVotes || kind == OF_ALL || !has(LOST_VOTES_NEED_ALL))

inline voteOn(candidate)
{
    (me.role == CANVASSING || me.role == CANDIDATE) && candidate.role == CANDIDATE && candidate.vote > me.vote &&
        (candidate.ballot != PLAIN || !me.isInDoubt || !has(DOUBT_DOES_NOT_VOTE)) && mayTakePartIn(candidate.ballot);
    me.isInDoubt = me.isInDoubt || candidate.ballot != PLAIN && has(PROMISE_SPREADS);
    me.vote = candidate.vote;
    candidate.votes = candidate.votes | !hasBetterLog(me, candidate) << _pid;
    canvass()
}

/* The winner may have stood still for any time since it got its votes. */
inline win()
{
    me.role == CANDIDATE && (me.ballot == OF_ALL -> me.votes + (1 << _pid) == 7 : me.votes > 0) &&
        mayTakePartIn(me.ballot) && (me.ballot != PLAIN || !me.isInDoubt || !has(DOUBT_DOES_NOT_LEAD)) &&
        (me.length >= 2 * RESIZED || !has(LOG_FLOOR));
    /* With a rule taken out, two leaders are not enough: the search goes on until something is lost. */
    assert((ledTerms & 1 << me.vote) == 0 || WITHOUT != 0);
    ledTerms = ledTerms | 1 << me.vote;
    canvass();
    me.role = LEADER;
    me.term = me.vote;
    storeTerm(me.term, me.length)
}

/* The last term before this node's last one that has entries in the log of n. */
inline findTermBefore(n, found)
{
    found = me.lastTerm;
    do
    :: found > 0 && base(n, found) == base(n, me.lastTerm) -> found--
    :: else -> break
    od;
    skip
}

/* One canvass, and the answer of a leader, which may be deposed without knowing it. */
inline ask(id)
{
    me.role == CANVASSING && node[id].role == LEADER && me.lastTerm <= node[id].term &&
        (node[id].term >= me.vote || !has(HELD_VOTE)) &&
        (!me.hasLostVotes || isInOffice(id) && (node[id].term >= confirmedTerm || !has(CONFIRMED_LEADER)));
    termEnd = endOfTerm(id, me.lastTerm);
    findTermBefore(_pid, mine);
    findTermBefore(id, theirs);
    if
    :: has(SAME_BEGINNING) && !(me.length > base(_pid, me.lastTerm) && termEnd > base(id, me.lastTerm)) &&
        (mine != theirs || base(_pid, me.lastTerm) != base(id, me.lastTerm)) ->
        cutTo(base(_pid, me.lastTerm));
        dropLastTerm()
    :: else ->
        if
        :: me.length > termEnd -> cutTo(termEnd)
        :: me.length <= termEnd && me.length < base(id, node[id].term) -> beginCopy(id)
        :: else -> follow(id)
        fi
    fi
}

inline beginCopy(id)
{
    me.role = COPYING;
    me.leader = id;
    me.term = me.lastTerm;
    do
    :: endOfTerm(id, me.term) <= me.length -> me.term++
    :: else -> break
    od;
    me.goal = endOfTerm(id, me.term);
    if
    :: has(TERM_BEFORE_COPY) -> storeTerm(me.term, me.length)
    :: else
    fi
}

/* The archive of the leader's node sends what it has now, whether that node still leads or not. */
inline copy()
{
    me.role == COPYING && (me.length >= me.goal || me.length < node[me.leader].length);
    if
    :: me.length < me.goal ->
        add(entryAt(node[me.leader].log, me.length));
        me.isInDoubt = me.isInDoubt && (has(BLANK_IS_IN_DOUBT) || me.length > 1);
        me.hasLostVotes = me.hasLostVotes && me.isInDoubt
    :: else ->
        place = min(me.length, base(me.leader, me.term));
        storeTerm(me.term, place);
        canvass()
    fi
}

inline follow(id)
{
    me.role = FOLLOWING;
    me.leader = id;
    me.term = node[id].term;
    me.goal = (me.isInDoubt -> node[id].length : 0);
    if
    :: has(TERM_BEFORE_CATCH_UP) || !isInOffice(id) -> storeTerm(me.term, me.length)
    :: else
    fi;
    countAt(id, me.length)
}

/* What Aeron takes from a canvass. With all rules in, nothing. */
inline countCanvassAt(id)
{
    me.role == CANVASSING && node[id].role == LEADER && me.lastTerm <= node[id].term &&
        !(has(STORED_TERM) && has(MATCHED_LOG));
    termEnd = (has(MATCHED_LOG) -> min(me.length, endOfTerm(id, me.lastTerm)) : me.length);
    countAt(id, termEnd)
}

inline takeLateAnnouncementOf(n)
{
    !has(NO_CUT_IN_OWN_TERM) && me.role == CANVASSING && node[n].role == LEADER &&
        me.lastTerm == node[n].term && node[n].term > 0;
    place = min(me.length, base(n, node[n].term));
    cutTo(place)
}

/* A follower executes the same entries as its leader. */
inline execute()
{
    me.role == FOLLOWING && (me.term == node[me.leader].term || !has(COMMIT_OF_OWN_TERM));
    place = min(me.length, node[me.leader].commit);
    assert(prefix(me.log, place) == prefix(node[me.leader].log, place))
}

#define NEXT ((_pid + 1) % 3)
#define THIRD ((_pid + 2) % 3)

/* A copy ends with the machine that it comes from. */
#define isNobodyCopying ((node[NEXT].role != COPYING || node[NEXT].leader != _pid) && \
    (node[THIRD].role != COPYING || node[THIRD].leader != _pid))

inline losePower(kept)
{
    powerCuts < POWER_CUTS && kept <= me.length && isNobodyCopying &&
        (kept >= base(_pid, me.lastTerm) || LOST_TERMS || !has(LOG_BEFORE_TERM));
    powerCuts++;
    canvass();
    dropEntriesFrom(kept);
    me.isInDoubt = 1
}

#define answerOf(n) (n.role == LEADER || n.role == FOLLOWING -> n.term : max(n.vote, n.lastTerm))

/* The new disk may be there at once, and a deposed leader may be in office for any time. */
inline loseDisk(kept)
{
    lostDisks < LOST_DISKS && kept <= me.length && isNobodyCopying &&
        !node[NEXT].hasLostVotes && !node[THIRD].hasLostVotes;
    lostDisks++;
    confirmedTerm = max(answerOf(node[NEXT]), answerOf(node[THIRD]));
    canvass();
    dropEntriesFrom(0);
    me.length = kept;
    me.vote = 0;
    me.isInDoubt = 1;
    me.hasLostVotes = 1
}

inline begin()
{
    if
    :: RESIZED -> node[0].length = 2; executedLength[0] = 2
    :: else -> node[0].role = LEADER; countAt(0, 1)
    fi
}

active [3] proctype member()
{
    d_step { if :: _pid == 0 -> begin() :: _pid > 0 && executedLength[0] > 0 fi };
end:
    do
    :: d_step { mayStand; stand(PLAIN) }
    :: d_step { mayStand && powerCuts + lostDisks > 0; stand(WITH_EPOCH) }
    :: d_step { mayStand && lostDisks > 0; stand(OF_ALL) }
    :: d_step { voteOn(node[NEXT]) }
    :: d_step { voteOn(node[THIRD]) }
    :: d_step { win() }
    :: d_step { ask(NEXT) }
    :: d_step { ask(THIRD) }
    :: d_step { copy() }
    :: d_step { execute() }

    /* A leader that a majority has joined writes its term's first entry, and then orders. */
    :: d_step
    {
        me.length < ENTRIES && !me.isInSnapshot &&
            (isInOffice(_pid) || follows(node[NEXT], _pid) || follows(node[THIRD], _pid));
        add(me.term + EPOCH * (me.isInDoubt && !isInOffice(_pid)))
    }

    /*
     * A snapshot begins with the leader's newest entry, and ends once that is committed. Meanwhile the leader answers
     * canvasses and counts its followers. It may stay there for any time, also without a majority.
     */
    :: d_step { SNAPSHOTS && isInOffice(_pid) && me.commit < me.length && !me.isInSnapshot; me.isInSnapshot = 1 }
    :: d_step { me.isInSnapshot && me.commit == me.length; me.isInSnapshot = 0 }

    :: d_step
    {
        follows(me, me.leader) && me.length < node[me.leader].length;
        add(entryAt(node[me.leader].log, me.length));
        countAt(me.leader, me.length)
    }

    /* The doubt ends when a node has caught up, and has executed an entry of its term. */
    :: d_step
    {
        me.isInDoubt && (me.role == LEADER && me.commit > base(_pid, me.term) ||
            follows(me, me.leader) && me.length >= me.goal && me.length > base(_pid, me.term));
        confirmedTerm = (me.hasLostVotes -> 0 : confirmedTerm);
        me.isInDoubt = 0;
        me.hasLostVotes = 0;
        me.goal = 0
    }

    :: d_step { me.role != CANVASSING; canvass() }
    :: d_step { losePower(1) }
    :: d_step { losePower(2) }
    :: d_step { losePower(3) }
    :: d_step { losePower(me.length) }
    :: d_step { loseDisk(0) }
    :: d_step { loseDisk(1) }

    /* Steps that a rule forbids. */
    :: d_step { countCanvassAt(NEXT) }
    :: d_step { countCanvassAt(THIRD) }
    :: d_step { takeLateAnnouncementOf(NEXT) }
    :: d_step { takeLateAnnouncementOf(THIRD) }
    :: d_step { !has(VOTE_BY_STORED_TERM) && me.role == FOLLOWING && me.term > 0; canvass(); me.namesOlderTerm = 1 }
    od
}
