package io.gavel.venue;

/**
 * A rule that a venue has from some behaviour version on. Code asks for it by this name, and not by the number. All
 * unreleased rules share one version, and are mended in place without a further constant.
 */
public enum Feature
{
    /** Passwords and roles can change, a kill switch stops staff too, and names differ by more than their case. */
    ACCESS_CONTROL(2),
    /** A bust leaves the statistics of a closed day as they are. */
    FINAL_STATISTICS(2),
    CAPACITY(5),
    CL_ORD_ID_WINDOWS(5),
    /** The reason that an admin command gives may be any UTF-8. */
    UTF8_REASONS(5),
    /** Several commands may share an entry of the log. */
    COMMAND_BATCHES(7),
    /** The log of corporate actions. */
    ACTION_LOG(8),
    SHARDS(9),
    /** Each kill switch and the market's halt have a version, and the highest one wins on every shard. */
    VERSIONED_CONTROLS(15),
    /** A shard that was away trades only once it has the stops and changes that it has missed. */
    CAUGHT_UP_SHARDS(16),
    /** New sessions wait for a courier after a cut, and an older courier opens a further shard only by its copies. */
    HEALED_SHARDS(17),
    /** After a late close of the day, a trade of unknown age counts against the new day's limits. */
    KEPT_DAY_LIMITS(17),
    /** A late release ends no newer stop, and a late close of the day keeps newer ids, orders and used limits. */
    LATE_COMMANDS(16),
    /** A bracket's entry reserves what its exit needs, and an instrument takes any number of stops. */
    RESERVED_EXITS(13),
    /** An exit keeps its entry's bound on the fee rate, even if rates are lower when it is placed. */
    RESERVED_EXIT_FEES(16),
    /** Exits, stops and auctions wait while a shard is restored, and nobody trades who may have no orders. */
    CONTROLLED_MATCHING(14),
    /** A restated withdrawal must have its known terms, and a payment that changes its asset names the old one. */
    EXACT_REPEATS(14),
    /** An order by amount knows when the book is too thin, and terms that can't hold together are refused. */
    STRICT_ORDER_TERMS(13),
    /** Payments, and the roles of custodians and sign-up services. */
    FUNDING(10),
    /** A shard asks for the amount that it needs, and keeps within reach what its open orders may need. */
    NEEDED_FUNDS(15),
    /** The capacity counts the lists by which a shard finds the stops of a balance. */
    COUNTED_STOPS(16),
    /** A market sell may take other shards' cash for stops to reserve its exit, and a closed account says so. */
    GATHERED_CASH(16),
    /** Shards tell an asset's home of each change of a position, and a position limit needs recent word from all. */
    TOLD_POSITIONS(16),
    /** A payment belongs to its custodian and its asset, and withdrawals wait for staff too after a restore. */
    OWNED_PAYMENTS(12),
    /** A payment is carried across corporate actions, and withdrawals wait for each list that may lack a part. */
    PLACED_PAYMENTS(13),
    /** A withdrawal's amount may include its fee. Its repeat is then known by that sum, whatever the fee has become. */
    INCLUDED_FEES(13),
    /** A debt binds all accounts of its trader, is paid by freed money, and follows corporate actions. */
    TRADER_DEBTS(12),
    /** A debt binds its trader on all shards, his money on any of them pays it, and the capacity counts it. */
    SHARED_DEBTS(13),
    /** Shard 0 makes a debt only once all other shards hold its trader back. */
    ANNOUNCED_DEBTS(14),
    /** A reversal that has to wait holds its trader back, and each announced debt has a time of its own. */
    HELD_REVERSALS(15),
    /** A closing auction that a restored shard has missed runs once it is reconciled. */
    LATE_CLOSE(15),
    /** Staff's commands fetch a share from its home shard, to pay a dividend with it. */
    FETCHED_SHARES(15),
    /** An action on a funded asset is checked before that moves to shard 0, and a home shard takes over debts. */
    GATHERED_ACTIONS(15),
    /** A trade can't be busted once its asset has moved to another shard, also after it has moved back. */
    FINAL_MOVES(11),
    /** Moving is a state of its own, and an instrument moves with all that belongs to it. */
    WHOLE_MOVES(15),
    /** Request keys move with an asset, and no roll of the day drops what moves. */
    MOVED_REQUESTS(16),
    /** Each shard has a share of the limits that count over all instruments. */
    SHARED_LIMITS(16),
    /** Limits over all instruments of a quote asset. An order that pauses trading rests only within the day's. */
    WORTH_LIMITS(20),
    /** Shards take turns with a small burst, and refuse an order whose limit needs news that is on its way. */
    STRICT_SHARES(17),
    /** Whatever ends many orders at once also ends those that wait for funds. */
    OVERTAKEN_ORDERS(17),
    /** The map names the shards of a symbol's former bearers, which may have done a command that is repeated. */
    PLACED_NAMESAKES(17),
    /** Shard 0 notes where an asset belongs that has come only for a corporate action. */
    NOTED_VISITS(18),
    /** An instrument keeps the ends of its auctions, which so push no mass cancel out of a shard's memory. */
    KEPT_AUCTION_ENDS(18),
    /** For a week, a symbol goes only to an asset on its former bearer's shard, which knows all retries. */
    BOUND_NAMESAKES(18),
    /** An account that got money on a further shard while it was being closed is suspended instead. */
    REOPENED_ACCOUNTS(18),
    /** A shard may be set to stop trading unless it keeps getting the stops of all others. */
    LEASES(18),
    /** A moving instrument keeps the market's reopening auction, also if older terms of it arrive afterwards. */
    KEPT_REOPENINGS(18),
    /** A shard that may have missed a kill switch refuses the withdrawals and transfers that one would stop. */
    CAUGHT_UP_PAYOUTS(18),
    /** An order that reuses a client order id is accepted once, also where the id is not known as used. */
    SINGLE_REUSE(16),
    /** A new shard announces no debt before it knows its own id, under which a snapshot keeps that. */
    NAMED_LENDERS(16),
    /** A new shard gets the connection timers, the trading date, and the earlier changes of symbols. */
    WHOLE_FILLS(17),
    /** An idle customer is a row, and the capacity bounds how many there are. */
    MANY_CUSTOMERS(18),
    /** A full venue, and one that is filling a new shard, takes every restriction. */
    RESTRICTIONS_WHEN_FULL(19),
    /** Reference data may change while a new shard is filled. */
    LIVE_FILLS(19),
    /** Shards keep older changes in their free capacity, so that a restore may lose more of them. */
    LONG_HISTORIES(19),
    /** The capacity bounds the changes that a shard may lack, and sign-ups don't set a move back. */
    LONG_BACKLOGS(18),
    /** Only fingerprints stay of older finished payments, and only the capacity bounds destinations. */
    FORGOTTEN_PAYMENTS(18),
    /** A forgotten withdrawal is booked again only with its tag. */
    RECALLED_TAGS(19),
    /** The capacity bounds the API keys, expired ones make room for new ones, and a key can be asked for by its id. */
    KEY_ROWS(18),
    /** A venue's first new day for some instruments leaves the others' daily limits used, as later ones do. */
    KEPT_FIRST_DAY(15),
    /** A full venue has a reserve for withdrawals and staff. */
    EXIT_RESERVE(18),
    /** A venue that is filling up takes back the room of idle connections and of expired keys. */
    RECLAIMED_ROOM(19),
    /** A full shard takes the funds that are on their way to it, and asks for none for an order that has no room. */
    ARRIVALS_WHEN_FULL(19),
    /** A shard that has no room for a copy is behind, as a restriction may wait after that copy. */
    BEHIND_WHEN_FULL(19),
    /** Open orders keep only their own empty balances, and a venue that is filling up frees those of members too. */
    FREED_BALANCES(19),
    /** Staff can ask what a participant pays, and remove its own rates. */
    PARTICIPANT_FEES(12),
    /** After a restore, the ids of assets, participants, accounts and corporate actions skip those that were lost. */
    SKIPPED_IDS(12),
    /** The ids of instruments skip too, the restores that a copy lacks count, and order ids follow the clock. */
    DISTINCT_EPOCHS(13),
    /** A command may say by which symbols its ids were found, and is rejected if others have taken those since. */
    SYMBOL_CLAIMS(15),
    /** The nodes can hash their state while trading goes on. */
    BACKGROUND_HASH(19),
    /** A restore can leave the venue closed, and the venue knows whether its lost restrictions were repeated. */
    CLOSED_RESTORES(22),
    /** An epoch that the nodes begin by themselves closes the venue too, and it opens only after its review. */
    CLOSED_LOSSES(23),
    /** A venue with shards gets a lease when its nodes activate this. The engine decides nothing by it. */
    DEFAULT_LEASE(23),
    /** Staff can log on by passes from a console, and a venue can demand that. */
    STAFF_LOGONS(20),
    /** An order can say whose it is, and a venue can require that of a member. */
    ORDER_PARTIES(20),
    /** After a restore, the ids of corporate actions begin above all that any shard has ever given out. */
    TIMED_ACTION_IDS(21),
    /** Trades count, and client order ids stay taken, until the next day of their own instrument. */
    OWN_DAYS(22),
    /** No order trades for more than MAX_ORDER_NOTIONAL, at whatever prices. */
    ORDER_CAPS(22),
    /** A stop counts against limits at its stop price, and no later limit takes that worth from it. */
    GUARANTEED_STOPS(22),
    /** A stop without a limit that pauses trading takes part in the pause's auction. */
    STOPS_IN_PAUSES(22),
    /** A replaced stop loses its turn among the stops, as a replaced order loses its place in the book. */
    STOP_TURNS(22),
    /** A replace that only lowers the quantity is taken whenever a cancel is, and no limit refuses less risk. */
    FREE_REDUCTIONS(22),
    /** A full venue takes a withdrawn identity check, required terms, and money for a debt. */
    DEBTS_AND_CHECKS_WHEN_FULL(22),
    /** A bust or a correction also changes what the instrument's successors count against their day's limits. */
    INHERITED_CORRECTIONS(22),
    /** The events tell of the orders that a gateway has refused itself. */
    RECORDED_REFUSALS(22),
    /** A venue can demand two people for money and access, and notes when a safeguard of staff logons is loosened. */
    TWO_PERSON_CONTROL(22),
    /** Somebody who comes from the identity provider can have a second factor at the console. */
    PROVIDER_FACTORS(22),
    /** A new factor id with the old one's lower half notes a used recovery code, and does not end passes. */
    RENEWED_FACTOR_IDS(22),
    /** An LEI with the check digits 00, 01 or 99 is refused. */
    STRICT_LEIS(22),
    /** A new deposit is refused if another custodian has one with the same reference, asset, account and amount. */
    DEPOSITS_ACROSS_CUSTODIANS(22),
    /** A client can ask whether one symbol is listed. */
    SYMBOL_QUERIES(23),
    /** The leader keeps the commands of a participant who floods the venue out of the log, and logs their count. */
    THROTTLING(23),
    /** A notional for each instrument names its asset, and allows no order in an asset for which there is none. */
    LIMIT_CURRENCIES(23),
    /** An instrument is listed together with its collar. */
    LISTED_COLLARS(23),
    /** Nothing trades outside the static band, whenever its orders were accepted. */
    BANDED_TRADES(23),
    /** Funding terms that name a custodian can begin two-person control. */
    CONTROLLED_CUSTODY(23),
    /** Setting up the logons of a venue that has no account yet raises no alert. */
    QUIET_SET_UP(23),
    /** Worth limits, debts and malformed parties have reject reasons of their own. */
    TRUE_REASONS(23),
    /** A gateway's order is handed back where a day's end has just freed the id of what may be its first try. */
    RETRIES_OVER_DAY_END(23),
    /** The venue keeps the definitions, owners and journals of FIX sessions, and refuses a former owner's commands. */
    FIX_SESSIONS(23),
    /** A repeated identity check does not undo a later decision. */
    REMEMBERED_CHECKS(12);

    /** The newest behaviour of the last release. Outside the engine, code takes its features for granted. */
    public static final int LAST_RELEASED = 22;

    private final int behaviour;

    Feature(final int behaviour)
    {
        this.behaviour = behaviour;
    }

    /** The behaviour version that brings it. */
    public int behaviour()
    {
        return behaviour;
    }

    /** Whether a venue that follows a behaviour has it. This is how code outside the engine asks. */
    public boolean isIn(final int behaviourVersion)
    {
        return behaviourVersion >= behaviour;
    }

    /** Whether a venue is older than the last release, so that its upgrade has to end before it is of full use. */
    public static boolean mustActivate(final int behaviourVersion)
    {
        return behaviourVersion < LAST_RELEASED;
    }
}
