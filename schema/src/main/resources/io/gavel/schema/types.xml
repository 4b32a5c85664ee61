<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<types>
    <composite name="messageHeader" description="Stands before every message; blockLength delimits a message without var data">
        <type name="blockLength" primitiveType="uint16"/>
        <type name="templateId" primitiveType="uint16"/>
        <type name="schemaId" primitiveType="uint16"/>
        <type name="version" primitiveType="uint16"/>
    </composite>
    <composite name="groupSizeEncoding" description="Dimensions of a repeating group">
        <type name="blockLength" primitiveType="uint16"/>
        <type name="numInGroup" primitiveType="uint16"/>
    </composite>
    <composite name="varBytes" description="Bytes with a length in front">
        <type name="length" primitiveType="uint32" maxValue="65536"/>
        <type name="varData" primitiveType="uint8" length="0"/>
    </composite>
    <composite name="ClOrdId" description="A client order id: 1 to 36 characters from ! to ~, their number in front; 0 of them for none">
        <type name="length" primitiveType="uint8"/>
        <type name="varData" primitiveType="uint8" length="0" characterEncoding="US-ASCII"/>
    </composite>

    <type name="Symbol" primitiveType="char" length="16" characterEncoding="US-ASCII" description="Zero padded; see INVALID_SYMBOL"/>
    <type name="OutsideId" primitiveType="char" length="64" characterEncoding="US-ASCII" description="An ISIN or another id of an asset: characters from ! to ~, zero padded; empty for none"/>
    <type name="LegalEntityId" primitiveType="char" length="20" characterEncoding="US-ASCII" description="An LEI by ISO 17442; zeros for none"/>
    <type name="Name" primitiveType="char" length="32" characterEncoding="US-ASCII" description="a-z, A-Z, 0-9, '.', '_' and '-', zero padded"/>
    <type name="Key" primitiveType="uint8" length="32" description="An SHA-256 value"/>
    <type name="Salt" primitiveType="uint8" length="16"/>
    <type name="Why" primitiveType="char" length="64" characterEncoding="UTF-8" description="An operator's reason: printable, zero padded, at least one character; ASCII before version 6"/>
    <type name="Addresses" primitiveType="char" length="128" characterEncoding="US-ASCII" description="From where a key may be used, separated by commas, zero padded; none for anywhere"/>
    <type name="Credential" primitiveType="uint8" length="64" description="Of a key, zero padded: the secret as the gateways sealed it, or the public key"/>
    <type name="MemberList" primitiveType="char" length="512" characterEncoding="US-ASCII" description="host:port of each node, separated by commas, zero padded"/>
    <type name="Reference" primitiveType="char" length="96" characterEncoding="US-ASCII" description="What another system calls a payment or a check: characters from ! to ~, zero padded"/>
    <type name="ClientId" primitiveType="char" length="36" characterEncoding="US-ASCII" description="What a trader calls a withdrawal: characters from ! to ~, zero padded"/>
    <type name="Address" primitiveType="char" length="128" characterEncoding="US-ASCII" description="Where a custodian pays to, such as a wallet or its token for a bank account: characters from ! to ~, zero padded"/>
    <type name="AddressTag" primitiveType="char" length="32" characterEncoding="US-ASCII" description="The memo or tag that some addresses need: characters from ! to ~, zero padded; empty for none"/>
    <type name="ShortText" primitiveType="char" length="32" characterEncoding="US-ASCII" description="Characters from space to ~, zero padded"/>
    <type name="LongText" primitiveType="char" length="128" characterEncoding="US-ASCII" description="Characters from space to ~, zero padded"/>
    <type name="Zone" primitiveType="char" length="32" characterEncoding="US-ASCII" description="IANA time zone name, zero padded"/>

    <enum name="Side" encodingType="uint8" description="FIX tag 54">
        <validValue name="BUY">1</validValue>
        <validValue name="SELL">2</validValue>
    </enum>
    <enum name="OrdType" encodingType="uint8" description="FIX tag 40">
        <validValue name="MARKET">1</validValue>
        <validValue name="LIMIT">2</validValue>
        <validValue name="STOP">3</validValue>
        <validValue name="STOP_LIMIT">4</validValue>
        <validValue name="ONE_CANCELS_OTHER" description="not of FIX: a limit order that becomes a stop order where its stop price is reached">6</validValue>
        <validValue name="MARKET_IF_TOUCHED" description="from version 4: a STOP that waits for a better price, as a take profit does">7</validValue>
        <validValue name="LIMIT_IF_TOUCHED" description="from version 4: a STOP_LIMIT that waits for a better price">8</validValue>
    </enum>
    <enum name="TimeInForce" encodingType="uint8" description="FIX tag 59, moved by one so that zero stays invalid">
        <validValue name="DAY">1</validValue>
        <validValue name="GTC">2</validValue>
        <validValue name="AT_THE_OPEN">3</validValue>
        <validValue name="IOC">4</validValue>
        <validValue name="FOK">5</validValue>
        <validValue name="GTD">7</validValue>
        <validValue name="AT_THE_CLOSE">8</validValue>
    </enum>
    <enum name="ExecType" encodingType="uint8" description="FIX tag 150, with the two cancel rejects beside it; ORDER_STATUS tells the connection that entered an order what another one of its participant did to it">
        <validValue name="NEW">1</validValue>
        <validValue name="TRADE">2</validValue>
        <validValue name="CANCELED">3</validValue>
        <validValue name="REPLACED">4</validValue>
        <validValue name="REJECTED">5</validValue>
        <validValue name="CANCEL_REJECTED">6</validValue>
        <validValue name="REPLACE_REJECTED">7</validValue>
        <validValue name="EXPIRED">8</validValue>
        <validValue name="ORDER_STATUS">9</validValue>
        <validValue name="TRIGGERED" description="a stop order's price was reached">10</validValue>
        <validValue name="RESTATED" description="the venue took lastQtyLots out; the order stays open">11</validValue>
        <validValue name="TRADE_CANCEL" description="a trade was busted">12</validValue>
        <validValue name="TRADE_CORRECT" description="a trade was corrected">13</validValue>
    </enum>
    <enum name="OrdStatus" encodingType="uint8" description="FIX tag 39">
        <validValue name="NEW">1</validValue>
        <validValue name="PARTIALLY_FILLED">2</validValue>
        <validValue name="FILLED">3</validValue>
        <validValue name="CANCELED">4</validValue>
        <validValue name="REJECTED">5</validValue>
        <validValue name="EXPIRED">6</validValue>
    </enum>
    <enum name="CancelReason" encodingType="uint8" description="Why open quantity was taken out">
        <validValue name="NONE">0</validValue>
        <validValue name="REQUESTED">1</validValue>
        <validValue name="IOC_REMAINDER">2</validValue>
        <validValue name="FOK_UNFILLABLE">3</validValue>
        <validValue name="MARKET_REMAINDER">4</validValue>
        <validValue name="BALANCE_EXHAUSTED">5</validValue>
        <validValue name="DAY_ENDED">6</validValue>
        <validValue name="SELF_TRADE">7</validValue>
        <validValue name="MIN_QTY_UNFILLABLE">8</validValue>
        <validValue name="GTD_ENDED">9</validValue>
        <validValue name="AUCTION_ENDED" description="good for an auction only, which is over">10</validValue>
        <validValue name="VOLATILITY_PAUSE" description="the next trade would have left the dynamic band">11</validValue>
        <validValue name="MASS_CANCEL">12</validValue>
        <validValue name="KILL_SWITCH">13</validValue>
        <validValue name="DISCONNECTED">14</validValue>
        <validValue name="DEAD_MAN">15</validValue>
        <validValue name="ACCOUNT_STATUS" description="the account was suspended or closed">16</validValue>
        <validValue name="DAY_LIMIT" description="a limit on worth was reached: one of the day, or the order's cap">17</validValue>
        <validValue name="NO_ROOM" description="there is no room for another price level">18</validValue>
        <validValue name="DELISTED" description="from version 6: the instrument was delisted">19</validValue>
        <validValue name="TICK_OR_LOT_CHANGED" description="from version 6: the instrument got another tick or lot">20</validValue>
        <validValue name="CORPORATE_ACTION" description="from version 7: a split, a dividend or a change of symbol">21</validValue>
    </enum>
    <enum name="CorporateActionType" encodingType="uint8" description="From version 7">
        <validValue name="SPLIT" description="a reverse split has fewer new shares than old ones">1</validValue>
        <validValue name="CASH_DIVIDEND">2</validValue>
        <validValue name="SYMBOL_CHANGE">3</validValue>
    </enum>
    <enum name="Role" encodingType="uint8">
        <validValue name="TRADER">1</validValue>
        <validValue name="OPERATOR">2</validValue>
        <validValue name="DROP_COPY_READER">3</validValue>
        <validValue name="MARKET_DATA_READER">4</validValue>
        <validValue name="RISK_OFFICER">5</validValue>
        <validValue name="GATEWAY" description="trades and asks for traders, whom each of its messages names">6</validValue>
        <validValue name="CUSTODIAN" description="from version 11: reports deposits and pays withdrawals, of the assets that name it">7</validValue>
        <validValue name="ONBOARDING" description="from version 11: adds traders, and reports their identity checks">8</validValue>
    </enum>
    <enum name="PaymentKind" encodingType="uint8" description="From version 11">
        <validValue name="DEPOSIT">1</validValue>
        <validValue name="WITHDRAWAL">2</validValue>
    </enum>
    <enum name="PaymentStatus" encodingType="uint8" description="From version 11. The first three are a deposit&apos;s, and the others a withdrawal&apos;s">
        <validValue name="PENDING" description="the custodian has seen it, and nothing is credited yet">1</validValue>
        <validValue name="CREDITED">2</validValue>
        <validValue name="REVERSED">3</validValue>
        <validValue name="AWAITING_APPROVAL" description="the amount is held, and a second person has to approve">4</validValue>
        <validValue name="REQUESTED" description="the amount is held, and the custodian may take it">5</validValue>
        <validValue name="TAKEN" description="the custodian pays it, and the trader can no longer cancel">6</validValue>
        <validValue name="COMPLETED">7</validValue>
        <validValue name="FAILED" description="by the custodian">8</validValue>
        <validValue name="CANCELED" description="by the trader">9</validValue>
        <validValue name="DECLINED" description="by an operator or a risk officer">10</validValue>
    </enum>
    <enum name="PaymentView" encodingType="uint8" description="From version 11: which payments a query asks for">
        <validValue name="BY_ID" description="the one whose paymentId is the cursor">1</validValue>
        <validValue name="BY_REFERENCE" description="the deposit of an asset that has a reference">2</validValue>
        <validValue name="OF_TRADER" description="those of a participant, newest first">3</validValue>
        <validValue name="CHANGED" description="those whose changeId is above the cursor, by ascending changeId; not for traders">4</validValue>
        <validValue name="OPEN" description="those that are PENDING, AWAITING_APPROVAL, REQUESTED or TAKEN, oldest first; not for traders">5</validValue>
        <validValue name="UNPLACED" description="From version 14: those of one asset that staff has to place among its corporate actions, oldest first; not for traders">6</validValue>
    </enum>
    <enum name="ShardStepType" encodingType="uint8" description="From version 10">
        <validValue name="CONFIRM_COPIES" description="on shard 0: the shard has so many changes of reference data">1</validValue>
        <validValue name="SWEEP" description="sends balances home, of the accounts behind this one; the result is the last account that it looked at, or 0 at the end">2</validValue>
        <validValue name="END_MOVE" description="on shard 0: the move of this id is done">3</validValue>
        <validValue name="END_RESTORE" description="the shard is reconciled in this epoch">4</validValue>
        <validValue name="FIND_BLIND_TRADER" description="only asks: the result is the next trader behind this id who has a client that sees one shard, or 0">9</validValue>
        <validValue name="CONFIRM_DEBTS" description="on shard 0, from version 15: the shard has this version of its debts; with 0, it waits until the shard lacks an announced debt">10</validValue>
        <validValue name="COUNT_DAY_ORDERS" description="from version 16, only asks: the result is the count of open orders for the day">15</validValue>
        <validValue name="FIND_EXCESS" description="from version 17, only asks: the result is the first place from this one on whose owner is above his share of a limit, or 2^31 - 1">20</validValue>
        <validValue name="TELL_EXCESS" description="from version 17: the shard has answered FIND_EXCESS for the upper half of the value with the lower half">21</validValue>
        <validValue name="CATCH_UP" description="from version 17: the result names the absence after which the shard is behind, or is 0; that value lets it trade; with 0, it waits until the shard is behind">25</validValue>
        <validValue name="RENEW_LEASE" description="from version 19: the shard has the stops that the shards up to shardId had at this log time; the result is the log time, or 0 without a lease; with 0, it waits until there is one">30</validValue>
    </enum>
    <enum name="LogonKind" encodingType="uint8" description="How a member of staff logs on">
        <validValue name="PERSON" description="By a password; by a pass with a second factor, or where the venue demands one">1</validValue>
        <validValue name="PROVIDER" description="By a pass, after single sign-on">2</validValue>
        <validValue name="SERVICE" description="A program: always by its password">3</validValue>
        <validValue name="EMERGENCY" description="Always by its password, which raises an alert">4</validValue>
        <validValue name="CONSOLE" description="A market data reader that gives passes to staff">5</validValue>
    </enum>
    <enum name="KeyKind" encodingType="uint8" description="How the user of an API key signs">
        <validValue name="HMAC_SHA256">1</validValue>
        <validValue name="ED25519">2</validValue>
    </enum>
    <enum name="KeyRights" encodingType="uint8">
        <validValue name="READ">1</validValue>
        <validValue name="TRADE" description="and read">2</validValue>
    </enum>
    <enum name="SelfTradePrevention" encodingType="uint8" description="What happens where the order would trade with its own side; null is NONE">
        <validValue name="NONE">0</validValue>
        <validValue name="CANCEL_RESTING">1</validValue>
        <validValue name="CANCEL_AGGRESSOR">2</validValue>
        <validValue name="CANCEL_BOTH">3</validValue>
        <validValue name="DECREMENT_AND_CANCEL">4</validValue>
    </enum>
    <enum name="SelfTradeScope" encodingType="uint8" description="Whose orders count as one's own; null is ACCOUNT">
        <validValue name="ACCOUNT">1</validValue>
        <validValue name="PARTICIPANT">2</validValue>
    </enum>
    <enum name="PostOnly" encodingType="uint8" description="What happens to an order that may only rest and would trade; null is NONE">
        <validValue name="NONE">0</validValue>
        <validValue name="REJECT">1</validValue>
        <validValue name="REPRICE">2</validValue>
    </enum>
    <enum name="TradingPhase" encodingType="uint8">
        <validValue name="CLOSED">1</validValue>
        <validValue name="PRE_OPEN">2</validValue>
        <validValue name="OPENING_AUCTION">3</validValue>
        <validValue name="CONTINUOUS">4</validValue>
        <validValue name="CLOSING_AUCTION">5</validValue>
        <validValue name="POST_CLOSE">6</validValue>
        <validValue name="HALTED">7</validValue>
        <validValue name="VOLATILITY_AUCTION">8</validValue>
    </enum>
    <enum name="PhaseReason" encodingType="uint8" description="Why a phase changed">
        <validValue name="SCHEDULE">1</validValue>
        <validValue name="OPERATOR">2</validValue>
        <validValue name="VOLATILITY">3</validValue>
        <validValue name="AUCTION_ENDED">4</validValue>
    </enum>
    <enum name="DayKind" encodingType="uint8" description="A date that is no ordinary trading day">
        <validValue name="HOLIDAY">1</validValue>
        <validValue name="HALF_DAY">2</validValue>
    </enum>
    <enum name="AccountStatus" encodingType="uint8" description="Know your customer: only a verified account trades; null is VERIFIED">
        <validValue name="PENDING">1</validValue>
        <validValue name="VERIFIED">2</validValue>
        <validValue name="SUSPENDED">3</validValue>
        <validValue name="CLOSED">4</validValue>
    </enum>
    <enum name="Selection" encodingType="uint8" description="What a DirectoryQuery lists, by ascending id unless it says otherwise">
        <validValue name="NAME" description="The participant of exactly this name">0</validValue>
        <validValue name="NAME_PREFIX" description="Participants whose names begin so, in whatever case; by name">1</validValue>
        <validValue name="MEMBERS" description="All participants but the traders whom a sign-up service has added">2</validValue>
        <validValue name="LIMITED_PARTICIPANTS" description="Participants who have limits on this shard">3</validValue>
        <validValue name="OWNED_ACCOUNTS" description="The accounts of one owner">4</validValue>
        <validValue name="OWING_ACCOUNTS" description="Accounts that have debts on this shard">5</validValue>
        <validValue name="LIMITED_ACCOUNTS" description="Accounts that have limits on this shard">6</validValue>
    </enum>
    <enum name="Scope" encodingType="uint8" description="Whom a limit or a kill switch binds">
        <validValue name="ACCOUNT">1</validValue>
        <validValue name="PARTICIPANT">2</validValue>
        <validValue name="MARKET">3</validValue>
    </enum>
    <enum name="WorthType" encodingType="uint8">
        <validValue name="MAX_DAY_WORTH" description="what was traded today, and what is open">1</validValue>
        <validValue name="MAX_OPEN_WORTH" description="what is open">2</validValue>
    </enum>
    <enum name="LimitType" encodingType="uint8">
        <validValue name="MAX_ORDER_LOTS">1</validValue>
        <validValue name="MAX_ORDER_NOTIONAL">2</validValue>
        <validValue name="MAX_DAY_LOTS">3</validValue>
        <validValue name="MAX_DAY_NOTIONAL">4</validValue>
        <validValue name="MAX_POSITION_LOTS">5</validValue>
        <validValue name="MAX_OPEN_ORDERS">6</validValue>
        <validValue name="ORDER_RATE">7</validValue>
        <validValue name="RESTRICTED">8</validValue>
        <validValue name="CL_ORD_ID_WINDOW">9</validValue>
    </enum>
    <enum name="Liquidity" encodingType="uint8" description="FIX tag 851: who paid which fee; null where nothing traded">
        <validValue name="MAKER">1</validValue>
        <validValue name="TAKER">2</validValue>
        <validValue name="AUCTION">4</validValue>
    </enum>
    <enum name="RejectReason" encodingType="uint16" description="In the order of the checks: the first that fails wins">
        <validValue name="NONE">0</validValue>
        <validValue name="MALFORMED_COMMAND" description="The message is not one of the venue's, or has the wrong length. The node counts it, and answers it where it can. Or an order's parties are not as the schema describes them.">1</validValue>
        <validValue name="UNSUPPORTED_VERSION" description="The venue does not know this version of the schemas.">2</validValue>
        <validValue name="UNKNOWN_PARTICIPANT" description="The session's participant, or the one that a command names, does not exist.">3</validValue>
        <validValue name="NOT_RESUMED" description="The session has not resumed a connection.">4</validValue>
        <validValue name="SESSION_FENCED" description="A newer session has resumed the connection.">5</validValue>
        <validValue name="INVALID_CONNECTION" description="The connection id is not 0 to 15, or is not the session's own.">6</validValue>
        <validValue name="CLIENT_SEQ_TOO_OLD" description="The clientSeq is older than the connection's last 1,024 commands.">7</validValue>
        <validValue name="CLIENT_SEQ_GAP" description="The clientSeq is above the next one. The answer says which is expected.">8</validValue>
        <validValue name="NOT_PERMITTED" description="The sender's role may not send this, or not for this participant.">9</validValue>
        <validValue name="INVALID_CL_ORD_ID" description="The clOrdId is not 1 to 36 printable ASCII characters without spaces, or begins with 'exitOf:'. A replace may leave it empty.">20</validValue>
        <validValue name="DUPLICATE_CL_ORD_ID" description="The participant has used the clOrdId today, or an open order has it.">21</validValue>
        <validValue name="UNKNOWN_INSTRUMENT" description="No instrument has this id.">22</validValue>
        <validValue name="INSTRUMENT_DELISTED" description="The instrument is delisted.">130</validValue>
        <validValue name="INSTRUMENT_CHANGED" description="The symbol has another instrument id, tick or lot than the command counts in. Or a replace or a correction does not say what it counts in, where that is in doubt. Or a replace names another symbol than its order has.">131</validValue>
        <validValue name="UNKNOWN_ACCOUNT" description="No account has this id.">23</validValue>
        <validValue name="ACCOUNT_NOT_OWNED" description="The account belongs to another participant.">24</validValue>
        <validValue name="CORPORATE_ACTION_MISSED" description="The order names the newest corporate action that its sender knows. A newer one was for one of its assets, or freed the symbol that the asset has now. Or a payment counts, or may count, in the shares before an action.">136</validValue>
        <validValue name="UNKNOWN_ORDER" description="The participant has no such open order.">25</validValue>
        <validValue name="INVALID_SIDE" description="The side is not a value of the schema, and the report has the null value for it. Or a buy has the mark of a sale.">26</validValue>
        <validValue name="INVALID_ORD_TYPE" description="The order type is not a value of the schema, is ONE_CANCELS_OTHER with a bracket, or is a buy stop without a limit that has fundsRequired.">27</validValue>
        <validValue name="INVALID_TIME_IN_FORCE" description="It is not a value of the schema; a stop is for an auction only; or ONE_CANCELS_OTHER is not DAY, GTC or GTD.">28</validValue>
        <validValue name="INVALID_PRICE" description="A limit or stopLimitTicks is not 1 to 2^40 - 1; an order without a limit has a price; a limit does not fit its bracket; or a split would take a price or a volume out of its range.">29</validValue>
        <validValue name="INVALID_QUANTITY" description="The quantity, or what an amount comes to, is not 1 to 1,000,000,000; it stands beside an amount; or a correction raises it.">30</validValue>
        <validValue name="QUANTITY_NOT_ABOVE_FILLED" description="The new total of a replace is not above what is filled.">31</validValue>
        <validValue name="NOTIONAL_OVERFLOW" description="Price times quantity, with the highest fee, does not fit in 63 bits, alone or with what else is open.">32</validValue>
        <validValue name="INSUFFICIENT_BALANCE" description="Less of the asset is available than would be held, moved or given back. Or it would leave a trader who has a debt.">33</validValue>
        <validValue name="ORDERS_FULL" description="The venue's capacity has no room for another order of this participant.">35</validValue>
        <validValue name="PRICE_LEVELS_FULL" description="There is no room for another price level.">36</validValue>
        <validValue name="TOO_MANY_OPEN_ORDERS" description="The participant has as many open orders as it may, and this one could rest.">37</validValue>
        <validValue name="WATCHED_ORDERS_FULL" description="Before behaviour 13: the instrument, or the participant in it, has as many trailing stops and ONE_CANCELS_OTHER orders as it may.">39</validValue>
        <validValue name="CL_ORD_IDS_FULL" description="The venue's capacity has no room for another clOrdId of this participant today.">38</validValue>
        <validValue name="MARKET_KILLED" description="The market's kill switch is engaged, or the venue is closed after a restore.">70</validValue>
        <validValue name="PARTICIPANT_KILLED" description="The kill switch of the participant, or of the gateway that sends for it, is engaged.">71</validValue>
        <validValue name="ACCOUNT_KILLED" description="The account's kill switch is engaged.">72</validValue>
        <validValue name="ACCOUNT_NOT_VERIFIED" description="The account's status is not VERIFIED. For the take of a withdrawal, it also means that the trader has a debt.">73</validValue>
        <validValue name="RATE_EXCEEDED" description="The limit ORDER_RATE is reached. In a ResumeAck: the session has resumed more than 64 times at once, and then more than once a second.">74</validValue>
        <validValue name="INVALID_STOP_PRICE" description="The stop price is not 1 to 2^40 - 1; is on an order that is no stop or waits no more; is not beyond the limit of ONE_CANCELS_OTHER; or does not fit its bracket. Or a trailing distance is out of range, given twice, or on an order that is no stop.">75</validValue>
        <validValue name="INVALID_DISPLAY_QTY" description="The display quantity is below 0, above the quantity, or makes more than 1,000 peaks. Or the order may not rest, is ONE_CANCELS_OTHER, or is replaced and is no iceberg.">76</validValue>
        <validValue name="INVALID_MIN_QTY" description="The minimum quantity is below 0 or above the quantity. Or the order is FOK, AT_THE_OPEN, AT_THE_CLOSE or ONE_CANCELS_OTHER.">77</validValue>
        <validValue name="INVALID_EXPIRE_TIME" description="The expire time is not after now, or is on an order that is not GTD.">78</validValue>
        <validValue name="INVALID_SELF_TRADE_PREVENTION" description="The instruction or its scope is not a value of the schema.">79</validValue>
        <validValue name="INVALID_POST_ONLY" description="It is not a value of the schema. Or the order's type can't be post-only, it may not rest, or it has a minimum quantity.">80</validValue>
        <validValue name="INVALID_FOR_PHASE" description="The instrument's phase does not take such an order.">81</validValue>
        <validValue name="INSTRUMENT_HALTED" description="The instrument or the market is halted.">82</validValue>
        <validValue name="MARKET_CLOSED" description="The instrument is in CLOSED or POST_CLOSE.">83</validValue>
        <validValue name="NO_REFERENCE_PRICE" description="A market order for an auction, a trailing stop without a stop price, or a split without a price for fractions has no price to start from.">84</validValue>
        <validValue name="PRICE_OUTSIDE_COLLAR" description="A limit is outside the static band.">85</validValue>
        <validValue name="POST_ONLY_WOULD_TRADE" description="A post-only order would trade, and is not to be repriced or can't be.">86</validValue>
        <validValue name="AMOUNT_TOO_SMALL" description="The amount buys or sells no lot at the prices in the book, or the book is empty.">96</validValue>
        <validValue name="STOP_WOULD_TRIGGER" description="The order has stopMustWait, and the last trade has reached its stop price.">97</validValue>
        <validValue name="RESTRICTED_INSTRUMENT" description="The limit RESTRICTED is set.">87</validValue>
        <validValue name="ORDER_LOTS_LIMIT" description="The order exceeds the limit MAX_ORDER_LOTS.">88</validValue>
        <validValue name="ORDER_NOTIONAL_LIMIT" description="The order exceeds the limit MAX_ORDER_NOTIONAL.">89</validValue>
        <validValue name="DAY_LOTS_LIMIT" description="The order would exceed the limit MAX_DAY_LOTS.">90</validValue>
        <validValue name="DAY_NOTIONAL_LIMIT" description="The order would exceed the limit MAX_DAY_NOTIONAL or MAX_DAY_WORTH.">91</validValue>
        <validValue name="POSITION_LIMIT" description="The order would exceed the limit MAX_POSITION_LOTS.">92</validValue>
        <validValue name="OPEN_ORDERS_LIMIT" description="The order would exceed the limit MAX_OPEN_ORDERS or MAX_OPEN_WORTH.">93</validValue>
        <validValue name="INVALID_TIMEOUT" description="A grace (5 s to 1 h), a dead man's timer (1 s to 1 h), a pass (up to 1 h) or an auction's length (up to a day) is neither 0 nor in its range.">94</validValue>
        <validValue name="CANCEL_UNDER_WAY" description="The participant has a mass cancel under way, or the venue has too many. Or the order was cancelled while it waited for funds.">95</validValue>
        <validValue name="INVALID_SYMBOL" description="The symbol is not 1 to 16 of A-Z, 0-9, '.', '-' and '/'. From behaviour 8 on, all but the first may also be one of $+=^#*!@%~, p, r, w, or a single space before a suffix. No digit may follow a tilde.">50</validValue>
        <validValue name="DUPLICATE_SYMBOL" description="The symbol is taken. That of a delisted instrument which has traded is free only for the same two assets.">51</validValue>
        <validValue name="UNKNOWN_ASSET" description="There is no such asset, or base and quote are the same.">52</validValue>
        <validValue name="INVALID_TICK_SIZE" description="The tick size is not above 0. Or a tick of one lot is not worth a whole number of minor units, or overflows.">53</validValue>
        <validValue name="INVALID_LOT_SIZE" description="The lot size is not 1 to 2^62.">54</validValue>
        <validValue name="INVALID_NAME" description="The name is not 1 to 32 of a-z, A-Z, 0-9, '.', '_' and '-'.">55</validValue>
        <validValue name="DUPLICATE_NAME" description="The name or the key's id is taken. Participants' names must differ by more than capitals.">56</validValue>
        <validValue name="INVALID_CREDENTIAL" description="A password's iterations are not 4,096 to 10,000,000. Or an API key's kind or rights are not values of the schema. Or a person has changed since a console checked him.">57</validValue>
        <validValue name="INVALID_ROLE" description="The role is not a value of the schema; an API key is for somebody whose role has none; the right to withdraw is for somebody who is no TRADER; or funding terms name somebody who is no CUSTODIAN. Or a kind of logon, a second factor, a pass or the demand on staff does not fit a participant.">58</validValue>
        <validValue name="INVALID_AMOUNT" description="An adjustment is 0; a payment is not 1 to 2^62; a transfer is not above 0, or goes to its own account; a request key is below 0; a dividend or a price for fractions is out of range; or an order's amount is below 0, above 2^62, or not on a MARKET order.">59</validValue>
        <validValue name="BALANCE_OVERFLOW" description="All balances of the asset together would exceed 2^62 minor units.">60</validValue>
        <validValue name="TOO_MANY" description="A table of the venue is at its bound: assets, instruments, participants, accounts, limits, balances, positions, API keys, corporate actions, payments or destinations.">61</validValue>
        <validValue name="INVALID_DECIMALS" description="The decimals are not 0 to 12.">62</validValue>
        <validValue name="INVALID_WHY" description="The reason of an admin command is not 1 to 64 bytes of printable UTF-8, or of ASCII before behaviour 5.">100</validValue>
        <validValue name="UNKNOWN_TRADE" description="The trade is not among the last 262,144.">101</validValue>
        <validValue name="TRADE_BUSTED" description="The trade is busted already.">102</validValue>
        <validValue name="INVALID_CALENDAR" description="The times do not ascend within a day; weekdays, zone or offsets are missing; there are too many offsets or days; a half day does not fit; or a roll is at no time of day.">103</validValue>
        <validValue name="INVALID_GROUP" description="The group is not 0 to 255.">104</validValue>
        <validValue name="INVALID_PHASE" description="It is HALTED, VOLATILITY_AUCTION, or no phase.">105</validValue>
        <validValue name="INVALID_COLLAR" description="A band is not 0 to 9,999; a dynamic band has no pause; the pause is above a day; or the reference is no price.">106</validValue>
        <validValue name="INVALID_LIMIT" description="The type is unknown; the value is below -1; a worth is above 2^62; a rate or burst is not 1 to 1,000,000 (a rate of 0 stops orders); a rate or a number of orders is for one instrument; or RESTRICTED is above 1.">107</validValue>
        <validValue name="INVALID_SCOPE" description="The scope is unknown. Or it is MARKET, for a limit or with an owner.">108</validValue>
        <validValue name="INVALID_FEES" description="A rate or a rebate is not 0 to 100,000; a maker has both; or the class is not 0 to 63.">109</validValue>
        <validValue name="NO_FEE_ACCOUNT" description="No account takes fees.">110</validValue>
        <validValue name="INVALID_STATUS" description="The status is unknown. Or a new account is neither PENDING nor VERIFIED; an identity check would close an account or end its suspension; or a payment can't be reported with this status.">111</validValue>
        <validValue name="ACCOUNT_NOT_EMPTY" description="The account to be closed has balances or debts, or takes fees.">112</validValue>
        <validValue name="ACCOUNT_CLOSED" description="The account is closed, so nothing is booked on it.">113</validValue>
        <validValue name="REQUEST_KEY_REUSED" description="The request key, or a withdrawal's client id, was used with other content. Or a trader is onboarded again with another API key.">114</validValue>
        <validValue name="NOT_HALTED" description="The instrument, or the market, has no halt of its own.">115</validValue>
        <validValue name="ALREADY_SO" description="Nothing would change. For RevokeApiKey: there is no such key, or it is not the sender's.">116</validValue>
        <validValue name="BEHAVIOUR_NOT_NEXT" description="Versions are activated one after the other.">117</validValue>
        <validValue name="BEHAVIOUR_NOT_KNOWN" description="The leader's build, or another node's as the command says, can't execute this version.">118</validValue>
        <validValue name="PARTICIPANT_DISABLED" description="An API key is to be added for a participant who is disabled.">119</validValue>
        <validValue name="LAST_OPERATOR" description="No other operator is enabled, not killed, and able to log on without a console. Or a demand on staff lacks an emergency logon or a console.">120</validValue>
        <validValue name="DEADLINE_PASSED" description="The log's time is after the command's deadline.">121</validValue>
        <validValue name="ORDER_MISMATCH" description="The order that a cancel names is not as the cancel describes it.">122</validValue>
        <validValue name="DISK_FULL" description="The leader's disk is nearly full. Cancels and reductions still work.">123</validValue>
        <validValue name="INVALID_CAPACITY" description="The capacity is more than the leader's heap holds, or is lowered below what the state needs.">124</validValue>
        <validValue name="ASSET_IS_QUOTE" description="A corporate action is for an asset that a listed instrument is paid in.">132</validValue>
        <validValue name="ACTION_UNDER_WAY" description="A corporate action has not ended. Until then its asset can't be moved or listed, no other action can begin, and behaviour 8 can't be activated. Or a split finds open payments or debts in its asset.">133</validValue>
        <validValue name="INVALID_RATIO" description="The two numbers of a split are equal, or not 1 to 1,000,000.">134</validValue>
        <validValue name="TRADE_BEFORE_SPLIT" description="The trade is older than a split of one of its assets.">135</validValue>
        <validValue name="INVALID_OUTSIDE_ID" description="The outside id is not up to 64 printable ASCII characters without spaces.">137</validValue>
        <validValue name="DUPLICATE_OUTSIDE_ID" description="Another asset has the outside id.">138</validValue>
        <validValue name="NEEDS_FUNDS" description="Too little is available on this shard, and others may have more. The SDK and the gateways fetch it, and send the command again.">139</validValue>
        <validValue name="WRONG_SHARD" description="The instrument, the asset or the command belongs to another shard. Or the command needs a client that uses all shards.">140</validValue>
        <validValue name="SHARD_NOT_READY" description="A shard is being filled, was restored and is not reconciled yet, or lacks too many changes of reference data. Or its funds are out of reach. Or it was away, and may have missed a stop.">141</validValue>
        <validValue name="INVALID_SHARD" description="There is no such shard; a new one is not empty, has malformed members, or finds no free order slots; or a delivery is of a lost epoch.">142</validValue>
        <validValue name="FUNDING_NOT_OFFERED" description="The asset has no funding terms, or they name no custodian.">143</validValue>
        <validValue name="INVALID_FUNDING_TERMS" description="The minimum or the fee is not 0 to 2^60; a limit or the threshold is below -1; or the waiting time is not 0 to 365 days.">144</validValue>
        <validValue name="INVALID_REFERENCE" description="A reference, a withdrawal's client id or an address is empty, or is not printable ASCII without spaces. The reference of an identity check has an @.">145</validValue>
        <validValue name="REFERENCE_REUSED" description="The reference is that of a deposit with another account or amount, or the withdrawal was completed with another reference. Or a restated withdrawal has another address, tag, fee or client id.">146</validValue>
        <validValue name="NO_WITHDRAWAL_RIGHT" description="The API key that the command names is not the trader's, has expired, or lacks the right to withdraw.">147</validValue>
        <validValue name="UNKNOWN_DESTINATION" description="The trader has not registered this address and tag for the asset, or has removed it.">148</validValue>
        <validValue name="DESTINATION_TOO_NEW" description="The asset's waiting time has not passed since the destination was registered.">149</validValue>
        <validValue name="BELOW_MINIMUM" description="The withdrawal is smaller than the asset's minimum.">150</validValue>
        <validValue name="WITHDRAWAL_DAY_LIMIT" description="The trader's withdrawals of the asset in this day of UTC would exceed its daily limit, or be more than 256.">151</validValue>
        <validValue name="CUSTODIAN_DAY_LIMIT" description="What the custodian has credited in this day of UTC, or what it has taken and reversed, would exceed its daily amount.">152</validValue>
        <validValue name="UNKNOWN_PAYMENT" description="There is no such deposit or withdrawal, or the sender may not see it.">153</validValue>
        <validValue name="WRONG_PAYMENT_STATUS" description="The payment can't get this status from the one that it has, or another custodian has taken it.">154</validValue>
        <validValue name="NOT_RECONCILED" description="The venue was restored, and the asset's custodian or staff has not reconciled its payments yet. Or a payment follows a corporate action that the restore has lost.">155</validValue>
        <validValue name="DEPOSIT_BEFORE_SPLIT" description="The deposit was credited before a split of its asset, and the venue has not activated behaviour 12.">156</validValue>
        <validValue name="INVALID_FEE_TIERS" description="There are more than 16 tiers or 128 rows; a volume is not above 0; or the rows do not ascend by volume and class.">157</validValue>
        <validValue name="INVALID_PARTIES" description="A short code or a mark in a FIX request is wrong. Or a term can't be required.">165</validValue>
        <validValue name="PARTIES_REQUIRED" description="The order lacks its capacity, client, decision maker or executor, which the venue requires of this participant.">166</validValue>
        <validValue name="INVALID_LEI" description="The LEI is not 20 capital letters or digits, or its check digits are wrong.">167</validValue>
    </enum>
</types>
