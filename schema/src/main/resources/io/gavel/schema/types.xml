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
    <composite name="FixRoute" description="What a gateway needs to address the reports on an order: up to 255 bytes, their number in front">
        <type name="length" primitiveType="uint8"/>
        <type name="varData" primitiveType="uint8" length="0" characterEncoding="ISO-8859-1"/>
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
        <validValue name="VOLATILITY_PAUSE" description="the next trade would have left the dynamic band, which pauses trading; from version 24 also the static band, which does not">11</validValue>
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
        <validValue name="MALFORMED_COMMAND" description="The message is not one of the venue's commands, or has the wrong length. The node counts such messages, and answers them where it can.">1</validValue>
        <validValue name="UNSUPPORTED_VERSION" description="The message has a version of the schemas that the venue does not know.">2</validValue>
        <validValue name="UNKNOWN_PARTICIPANT" description="The session's participant, or the one that a command names, does not exist.">3</validValue>
        <validValue name="NOT_RESUMED" description="The session has sent a command before it has resumed one of the participant's connections, which every session must do first.">4</validValue>
        <validValue name="SESSION_FENCED" description="A newer session has taken this session's connection over. Or a gateway acts for a FIX session that a newer logon has taken over.">5</validValue>
        <validValue name="INVALID_CONNECTION" description="The connection id is not 0 to 15, or is not that of the connection which this session uses.">6</validValue>
        <validValue name="CLIENT_SEQ_TOO_OLD" description="The command's sequence number, clientSeq, is older than the connection's last 1,024 commands, so the venue no longer has its answer.">7</validValue>
        <validValue name="CLIENT_SEQ_GAP" description="The command's sequence number, clientSeq, is higher than the next one that the venue expects on this connection. The answer says which number is expected.">8</validValue>
        <validValue name="THROTTLED" description="Too many of the participant's commands were refused or changed nothing, so the venue has refused this one unread. Stop the program that repeats them. If this was a retry, it says nothing of the first try.">10</validValue>
        <validValue name="NOT_PERMITTED" description="The sender's role may not send this command, or may not send it for this participant.">9</validValue>
        <validValue name="INVALID_CL_ORD_ID" description="The client order id is not 1 to 36 printable ASCII characters without spaces, or it begins with 'exitOf:'. Only a replace may leave it empty.">20</validValue>
        <validValue name="DUPLICATE_CL_ORD_ID" description="The participant has already used this client order id today, or one of its open orders has it.">21</validValue>
        <validValue name="UNKNOWN_INSTRUMENT" description="No instrument has this id.">22</validValue>
        <validValue name="INSTRUMENT_DELISTED" description="The instrument is delisted.">130</validValue>
        <validValue name="INSTRUMENT_CHANGED" description="The instrument's id, tick or lot has changed, and the command still uses the old one. Or a replace or a correction does not say which tick and lot it uses, although that is in doubt. Or a replace names a different symbol than its order has.">131</validValue>
        <validValue name="UNKNOWN_ACCOUNT" description="No account has this id.">23</validValue>
        <validValue name="ACCOUNT_NOT_OWNED" description="The account belongs to another participant.">24</validValue>
        <validValue name="CORPORATE_ACTION_MISSED" description="The order names the newest corporate action that its sender knows, but there is a newer one. That action concerned one of the order's assets, or freed the symbol that the asset has now. A payment gets this reason if its amount counts, or may count, in the shares as they were before an action.">136</validValue>
        <validValue name="UNKNOWN_ORDER" description="The participant has no such open order.">25</validValue>
        <validValue name="INVALID_SIDE" description="The side is neither buy nor sell, in which case the report has the null value as its side. Or a buy order has a mark that only a sale can have.">26</validValue>
        <validValue name="INVALID_ORD_TYPE" description="The order type is unknown. Or a ONE_CANCELS_OTHER order has a bracket, or a buy stop without a limit price has the option fundsRequired.">27</validValue>
        <validValue name="INVALID_TIME_IN_FORCE" description="The time in force is unknown. Or a stop order is limited to an auction, or a ONE_CANCELS_OTHER order is not DAY, GTC or GTD.">28</validValue>
        <validValue name="INVALID_PRICE" description="The limit price, or stopLimitTicks, is not 1 to 2^40 - 1 ticks. Or an order of a type without a limit has a price, or the limit price does not fit the prices of the order's bracket. A split gets this reason if it would take a price or a volume out of its range.">29</validValue>
        <validValue name="INVALID_QUANTITY" description="The order's quantity, or the quantity that its amount of money comes to, is not 1 to 1,000,000,000 lots. Or the order has both a quantity and an amount. Or the correction of a trade would raise the trade's quantity.">30</validValue>
        <validValue name="QUANTITY_NOT_ABOVE_FILLED" description="The new total quantity that a replace gives is not more than the order has already filled.">31</validValue>
        <validValue name="NOTIONAL_OVERFLOW" description="The order's price times its quantity, plus the highest fee, does not fit in 63 bits, either by itself or together with the other open orders.">32</validValue>
        <validValue name="TRADER_IN_DEBT" description="The command would take an asset out of the accounts of a trader who has a debt.">170</validValue>
        <validValue name="INSUFFICIENT_BALANCE" description="The account has less of the asset available than the command would reserve, move or give back.">33</validValue>
        <validValue name="ORDERS_FULL" description="The venue has no memory left for another open order of this participant.">35</validValue>
        <validValue name="PRICE_LEVELS_FULL" description="The venue has no memory left for another price level in the order book.">36</validValue>
        <validValue name="TOO_MANY_OPEN_ORDERS" description="The participant already has as many open orders as any participant may have, and this order could rest in the book.">37</validValue>
        <validValue name="WATCHED_ORDERS_FULL" description="The instrument has as many trailing stops and ONE_CANCELS_OTHER orders as it may have, in all or of this participant. Only a venue that has not activated the newest rules gives this reason.">39</validValue>
        <validValue name="CL_ORD_IDS_FULL" description="The venue has no memory left to remember another client order id of this participant today.">38</validValue>
        <validValue name="MARKET_KILLED" description="The market's kill switch is engaged, or the venue is closed after a restore.">70</validValue>
        <validValue name="PARTICIPANT_KILLED" description="The kill switch of the participant, or of the gateway that sends for it, is engaged.">71</validValue>
        <validValue name="ACCOUNT_KILLED" description="The account's kill switch is engaged.">72</validValue>
        <validValue name="ACCOUNT_NOT_VERIFIED" description="The account's status is not VERIFIED. A custodian that takes a withdrawal to pay it also gets this reason if the trader has a debt.">73</validValue>
        <validValue name="RATE_EXCEEDED" description="The orders come faster than the limit ORDER_RATE allows. In a ResumeAck, it means that the session resumes its connection too often: it may do so 64 times at once, and after that once a second.">74</validValue>
        <validValue name="INVALID_STOP_PRICE" description="The stop price is not 1 to 2^40 - 1 ticks, or is given for an order that is not a stop or has already triggered. Or it is not beyond the limit price of a ONE_CANCELS_OTHER order, or does not fit the prices of the order's bracket. Or a trailing distance is out of range, is given twice, or is given for an order that is not a stop.">75</validValue>
        <validValue name="INVALID_DISPLAY_QTY" description="The display quantity of an iceberg order is below 0, is above the order's quantity, or would cut the order into more than 1,000 visible parts. Or the order can't be an iceberg, because it may not rest in the book or is ONE_CANCELS_OTHER. Or a replace gives a display quantity to an order that is not an iceberg.">76</validValue>
        <validValue name="INVALID_MIN_QTY" description="The order's minimum quantity is below 0, or above its quantity. Or the order can't have a minimum quantity, because it is FOK, AT_THE_OPEN, AT_THE_CLOSE or ONE_CANCELS_OTHER.">77</validValue>
        <validValue name="INVALID_EXPIRE_TIME" description="The order's expire time is not in the future, or the order has an expire time but is not GTD (good till date).">78</validValue>
        <validValue name="INVALID_SELF_TRADE_PREVENTION" description="The order's instruction for preventing self-trades, or the scope of that instruction, is unknown.">79</validValue>
        <validValue name="INVALID_POST_ONLY" description="The value for post-only is unknown. Or the order can't be post-only: its type does not allow that, it may not rest in the book, or it has a minimum quantity.">80</validValue>
        <validValue name="INVALID_FOR_PHASE" description="The instrument's current trading phase does not accept this kind of order.">81</validValue>
        <validValue name="INSTRUMENT_HALTED" description="The instrument or the market is halted.">82</validValue>
        <validValue name="MARKET_CLOSED" description="The instrument is in the trading phase CLOSED or POST_CLOSE.">83</validValue>
        <validValue name="NO_REFERENCE_PRICE" description="The command needs a reference price, and the instrument has none. That concerns a market order for an auction, a trailing stop without a stop price, and a split without a price for fractions of shares.">84</validValue>
        <validValue name="PRICE_OUTSIDE_COLLAR" description="The order's limit price is outside the instrument's static price band.">85</validValue>
        <validValue name="POST_ONLY_WOULD_TRADE" description="A post-only order would trade at once. It did not ask to be repriced instead, or it can't be repriced.">86</validValue>
        <validValue name="AMOUNT_TOO_SMALL" description="The order gives an amount of money instead of a quantity, and that amount is too small for one lot at the prices in the book. Or the book is empty.">96</validValue>
        <validValue name="STOP_WOULD_TRIGGER" description="The stop order would trigger at once, because the last trade has reached its stop price, and its option stopMustWait forbids that.">97</validValue>
        <validValue name="RESTRICTED_INSTRUMENT" description="The account or the participant may not trade this instrument, because the limit RESTRICTED is set.">87</validValue>
        <validValue name="ORDER_LOTS_LIMIT" description="The order exceeds the limit MAX_ORDER_LOTS.">88</validValue>
        <validValue name="ORDER_NOTIONAL_LIMIT" description="The order exceeds the limit MAX_ORDER_NOTIONAL, or its owner has that limit only in other currencies.">89</validValue>
        <validValue name="DAY_LOTS_LIMIT" description="The order would exceed the limit MAX_DAY_LOTS.">90</validValue>
        <validValue name="DAY_NOTIONAL_LIMIT" description="The order would exceed the limit MAX_DAY_NOTIONAL, or its owner has that limit only in other currencies.">91</validValue>
        <validValue name="POSITION_LIMIT" description="The order would exceed the limit MAX_POSITION_LOTS.">92</validValue>
        <validValue name="OPEN_ORDERS_LIMIT" description="The order would exceed the limit MAX_OPEN_ORDERS.">93</validValue>
        <validValue name="DAY_WORTH_LIMIT" description="The order would exceed the limit MAX_DAY_WORTH.">168</validValue>
        <validValue name="OPEN_WORTH_LIMIT" description="The order would exceed the limit MAX_OPEN_WORTH.">169</validValue>
        <validValue name="INVALID_TIMEOUT" description="A duration is neither 0 nor within its range. The range is 5 seconds to 1 hour for the grace time of cancel on disconnect, and 1 second to 1 hour for a dead man's timer. A pass of staff lasts up to 1 hour, and an auction up to a day.">94</validValue>
        <validValue name="CANCEL_UNDER_WAY" description="A mass cancel of the participant is still under way, or the venue has too many mass cancels under way. With shards, it can also mean that the order was cancelled while it waited for funds.">95</validValue>
        <validValue name="INVALID_SYMBOL" description="The symbol is not 1 to 16 characters out of A-Z, 0-9, '.', '-' and '/'. Each character but the first may also be one of $+=^#*!@%~, p, r, w, or a single space before a suffix. No digit may follow a tilde.">50</validValue>
        <validValue name="DUPLICATE_SYMBOL" description="The symbol is already taken. If a delisted instrument has ever traded, its symbol can be used again only for the same two assets.">51</validValue>
        <validValue name="UNKNOWN_ASSET" description="There is no such asset. Or a new instrument has the same asset as its base and its quote.">52</validValue>
        <validValue name="INVALID_TICK_SIZE" description="The tick size is not above 0. Or the tick times the lot is not a whole number of the quote asset's minor units, or is too large to count.">53</validValue>
        <validValue name="INVALID_LOT_SIZE" description="The lot size is not 1 to 2^62 minor units of the base asset.">54</validValue>
        <validValue name="INVALID_NAME" description="The name is not 1 to 32 characters out of a-z, A-Z, 0-9, '.', '_' and '-'.">55</validValue>
        <validValue name="DUPLICATE_NAME" description="The name, or the id of the API key, is already taken. Two participants' names must differ by more than upper and lower case.">56</validValue>
        <validValue name="INVALID_CREDENTIAL" description="A password's hash does not have 4,096 to 10,000,000 iterations. Or an API key has an unknown kind or unknown rights. Or a person's logon has changed since a console checked it.">57</validValue>
        <validValue name="INVALID_ROLE" description="The role is unknown, or the participant's role does not allow what the command sets. For example, his role has no API keys, he is to get the right to withdraw but is not a TRADER, or funding terms name him but he is not a CUSTODIAN. Or a kind of logon, a second factor, a pass, or the demand that staff use second factors does not fit the participant.">58</validValue>
        <validValue name="INVALID_AMOUNT" description="An amount is out of its range. An adjustment must not be 0. A payment must be 1 to 2^62 minor units. A transfer must be above 0, and go to a different account. An order's amount must be 0 to 2^62, and only a MARKET order may have one. This reason is also given for a request key below 0, and for a dividend or a price for fractions of shares that is out of range.">59</validValue>
        <validValue name="BALANCE_OVERFLOW" description="All balances of the asset together would exceed 2^62 minor units.">60</validValue>
        <validValue name="TOO_MANY" description="The venue has as many as it can hold of what the command would add: assets, instruments, participants, accounts, limits, balances, positions, API keys, corporate actions, payments or destinations.">61</validValue>
        <validValue name="INVALID_DECIMALS" description="The asset's number of decimals is not 0 to 12.">62</validValue>
        <validValue name="INVALID_WHY" description="The reason that an admin command must give is not 1 to 64 bytes of printable UTF-8.">100</validValue>
        <validValue name="UNKNOWN_TRADE" description="The trade is not among the last 262,144 trades, which are all that can be busted or corrected. Or it is not of the symbol that the command names.">101</validValue>
        <validValue name="TRADE_BUSTED" description="The trade has already been busted, that is, taken back by an operator.">102</validValue>
        <validValue name="INVALID_CALENDAR" description="The calendar's times do not ascend within a day. Or it lacks its weekdays, time zone or UTC offsets, has too many offsets or special days, or has a half day that does not fit its times. Or the time for the day's roll is not a time of day.">103</validValue>
        <validValue name="INVALID_GROUP" description="The number of the group of instruments is not 0 to 255.">104</validValue>
        <validValue name="INVALID_PHASE" description="The phase is unknown, or is HALTED or VOLATILITY_AUCTION, which an operator can't set as a phase.">105</validValue>
        <validValue name="INVALID_COLLAR" description="A price band is not 0 to 9,999 basis points. Or a dynamic band has no length for its pause, the pause is longer than a day, or the reference price is not a valid price.">106</validValue>
        <validValue name="INVALID_LIMIT" description="The risk limit's type is unknown, or its value is out of range. No value may be below -1, a worth limit may be at most 2^62, and RESTRICTED at most 1. A rate and a burst must be 1 to 1,000,000, except that a rate of 0 stops all orders. A limit on the rate or the number of orders can't be set for a single instrument. A notional needs either an instrument or an asset. Or an instrument would be the first that is priced in its asset, while somebody still has a notional without an asset.">107</validValue>
        <validValue name="INVALID_SCOPE" description="The command's scope, which says whom it applies to, is unknown. Or the scope is MARKET although the command sets a risk limit, or also names an account or a participant.">108</validValue>
        <validValue name="INVALID_FEES" description="A fee rate or a rebate is not 0 to 100,000 millionths. Or makers would get both a fee and a rebate, or the fee class is not 0 to 63.">109</validValue>
        <validValue name="NO_FEE_ACCOUNT" description="The venue has no account that receives fees. An operator must name one first.">110</validValue>
        <validValue name="INVALID_STATUS" description="The status is unknown, or is not allowed here. A new account must be PENDING or VERIFIED. An identity check can't close an account or end its suspension. A payment can be reported only with certain statuses.">111</validValue>
        <validValue name="ACCOUNT_NOT_EMPTY" description="The account can't be closed, because it has balances or debts, or is the account that receives the venue's fees.">112</validValue>
        <validValue name="ACCOUNT_CLOSED" description="The account is closed, so nothing can be booked on it.">113</validValue>
        <validValue name="REQUEST_KEY_REUSED" description="The request key, or a withdrawal's client id, was already used for a different request. Or a trader is signed up a second time, with a different API key.">114</validValue>
        <validValue name="NOT_HALTED" description="The instrument or the market can't be resumed, because it has no halt of its own. An instrument that only the market's halt has stopped has none.">115</validValue>
        <validValue name="ALREADY_SO" description="The command would change nothing. For RevokeApiKey, it means that there is no such key, or that the key is not the sender's.">116</validValue>
        <validValue name="BEHAVIOUR_NOT_NEXT" description="The version of the rules that is to be activated is not the next one. Versions are activated one after the other.">117</validValue>
        <validValue name="BEHAVIOUR_NOT_KNOWN" description="The version of the rules that is to be activated is too new for the leader's build, or for the build of another node that the command reports.">118</validValue>
        <validValue name="PARTICIPANT_DISABLED" description="The participant is disabled, so it can't get a new API key.">119</validValue>
        <validValue name="LAST_OPERATOR" description="The command would leave no operator who is enabled, is not stopped by a kill switch, and can log on without a console. Or second factors are to be demanded of staff, but the venue has no emergency logon or no console.">120</validValue>
        <validValue name="DEADLINE_PASSED" description="The command reached the venue's log after its deadline.">121</validValue>
        <validValue name="DAY_JUST_ENDED" description="A day's end has just freed the client order ids, so the venue can't tell whether the order is a retry. The client gateway then looks for a first try, and sends the order again if there is none.">171</validValue>
        <validValue name="ORDER_MISMATCH" description="The cancel also gives details of its order, such as the account, the instrument or the side, and the order has different ones.">122</validValue>
        <validValue name="DISK_FULL" description="The leader's disk is nearly full. You can still cancel orders, and lower their quantity.">123</validValue>
        <validValue name="INVALID_CAPACITY" description="The new capacity is more than the leader's heap can hold, or less than the venue's state already needs.">124</validValue>
        <validValue name="ASSET_IS_QUOTE" description="The asset can't have a corporate action, because a listed instrument is paid in it.">132</validValue>
        <validValue name="ACTION_UNDER_WAY" description="A corporate action has not ended yet. Until it has, its asset can't be transferred or listed, and no other action can begin. A split also gets this reason if its asset has open payments or debts that are in its way. With shards, so does a change to an instrument that is moving to another shard.">133</validValue>
        <validValue name="INVALID_RATIO" description="The two numbers of a split's ratio are equal, or one of them is not 1 to 1,000,000.">134</validValue>
        <validValue name="TRADE_BEFORE_SPLIT" description="The trade can't be busted or corrected, because one of its assets has been split since.">135</validValue>
        <validValue name="INVALID_OUTSIDE_ID" description="The asset's outside id, such as an ISIN, is longer than 64 characters, or is not printable ASCII without spaces.">137</validValue>
        <validValue name="DUPLICATE_OUTSIDE_ID" description="Another asset already has this outside id, such as an ISIN.">138</validValue>
        <validValue name="NEEDS_FUNDS" description="The account has too little available on this shard, but may have more on other shards. The SDK and the gateways then fetch the funds, and send the command again.">139</validValue>
        <validValue name="WRONG_SHARD" description="The instrument, the asset or the command belongs to another shard. Or the command needs a client that uses all shards.">140</validValue>
        <validValue name="SHARD_NOT_READY" description="A shard that the command needs is not ready. It is new and still getting its reference data, was restored and is not yet reconciled, or lacks too many changes of reference data. Or it was away, and may have missed a halt or a kill switch. Or the needed funds are on a shard that is out of reach.">141</validValue>
        <validValue name="INVALID_SHARD" description="There is no such shard. Or a shard that is to be added is not empty, has a malformed list of nodes, or finds no free range of order slots. Or a courier delivers something from a part of a shard's history that a restore has lost.">142</validValue>
        <validValue name="FUNDING_NOT_OFFERED" description="The asset can't be deposited or withdrawn through a custodian: it has no funding terms, or they name no custodian.">143</validValue>
        <validValue name="INVALID_FUNDING_TERMS" description="The minimum withdrawal or the fee is not 0 to 2^60 minor units. Or a daily limit or the threshold for approvals is below -1, or the waiting time is not 0 to 365 days. Or the terms would begin two-person control, and the venue lacks three operators with logons of their own, or has shards and no courier's logon.">144</validValue>
        <validValue name="INVALID_REFERENCE" description="A payment's reference, a withdrawal's client id or an address is empty, or is not printable ASCII without spaces. Or the reference of an identity check contains an @.">145</validValue>
        <validValue name="REFERENCE_REUSED" description="A deposit with a different account or amount already has this reference. Or another custodian has already reported a deposit with the same reference, asset, account and amount. Or the withdrawal was already completed with a different reference. Or a withdrawal that is reported again after a restore has a different address, tag, fee or client id.">146</validValue>
        <validValue name="NO_WITHDRAWAL_RIGHT" description="The API key that the command names is not the trader's, has expired, or lacks the right to withdraw.">147</validValue>
        <validValue name="UNKNOWN_DESTINATION" description="The trader has not registered this address and tag for the asset, or has removed it.">148</validValue>
        <validValue name="DESTINATION_TOO_NEW" description="The withdrawal's destination was registered too recently: the asset's waiting time for new destinations has not passed.">149</validValue>
        <validValue name="BELOW_MINIMUM" description="The withdrawal is smaller than the asset's minimum.">150</validValue>
        <validValue name="WITHDRAWAL_DAY_LIMIT" description="The trader's withdrawals of the asset in this day of UTC would exceed the asset's daily limit, or would be more than 256 in number.">151</validValue>
        <validValue name="CUSTODIAN_DAY_LIMIT" description="The custodian would exceed its daily amount for this day of UTC. That amount bounds the deposits that it credits. Separately, it bounds the sum of the withdrawals that it takes and the deposits that it reverses.">152</validValue>
        <validValue name="UNKNOWN_PAYMENT" description="There is no such deposit or withdrawal, or the sender may not see it.">153</validValue>
        <validValue name="WRONG_PAYMENT_STATUS" description="The payment can't go from its current status to the new one. Or a different custodian has already taken the withdrawal to pay it.">154</validValue>
        <validValue name="NOT_RECONCILED" description="The venue was restored from a backup, and the asset's custodian or the venue's staff have not yet told it which payments they really made. Or a payment was made after a corporate action that the restore has lost.">155</validValue>
        <validValue name="DEPOSIT_BEFORE_SPLIT" description="The deposit can't be reversed, because it was credited before a split of its asset. Only a venue that has not activated the newest rules gives this reason.">156</validValue>
        <validValue name="INVALID_FEE_TIERS" description="There are more than 16 fee tiers, or more than 128 rows of rates. Or a tier's volume is not above 0, or the rows are not sorted by volume and fee class.">157</validValue>
        <validValue name="INVALID_PARTIES" description="An order's parties are not encoded as the schema describes. Or a FIX request has a wrong short code for one of the order's parties, or a wrong mark, such as that for a short sale. Or an operator requires something of orders other than their capacity, client, decision maker or executor.">165</validValue>
        <validValue name="PARTIES_REQUIRED" description="The venue requires this participant's orders to name their trading capacity, client, decision maker or executor, and the order lacks one of those.">166</validValue>
        <validValue name="INVALID_LEI" description="The legal entity identifier (LEI) is not 20 capital letters or digits, or its check digits are wrong.">167</validValue>
    </enum>
</types>
