package io.gavel.ops.apply;

import java.util.List;
import java.util.stream.Stream;

/** The lists of a market file, with the keys of their entries. */
enum Section
{
    ASSETS("assets", "symbol decimals", "outsideId isin shard"),
    CALENDARS("calendars", "group",
        "zone preOpen openingAuction continuous closingAuction postClose closed weekdays holidays halfDays"),
    INSTRUMENTS("instruments", "symbol",
        "base quote tick lot group feeClass referencePrice staticBand dynamicBand pause delisted outsideId isin " +
        "shard"),
    PARTICIPANTS("participants", "name", "role of disabled lei requiredTerms"),
    ACCOUNTS("accounts", "name", "status"),
    OPENING_BALANCES("openingBalances", "account asset amount", ""),
    FEES("fees", "class", "participant maker taker auction makerRebate removed"),
    FEE_TIERS("feeTiers", "volume", "class maker taker auction makerRebate removed"),
    FUNDING("funding", "asset", "custodian minimum fee dayLimit approvalAbove destinationWait custodianDayLimit"),
    LIMITS("limits", "type", "participant account symbol value burst asset"),
    FIX_SESSIONS("fixSessions", "compId", "participant venueCompId dropCopy versions heartbeat resetTime " +
        "resetOnDisconnect cancelOnDisconnect venueTags addresses certificateSha256 apiKeyOnly removed");

    final String key;
    final List<String> required;
    final List<String> optional;
    final List<String> keys;

    Section(final String key, final String required, final String optional)
    {
        this.key = key;
        this.required = List.of(required.split(" "));
        this.optional = optional.isEmpty() ? List.of() : List.of(optional.split(" "));
        keys = Stream.concat(this.required.stream(), this.optional.stream()).toList();
    }
}
