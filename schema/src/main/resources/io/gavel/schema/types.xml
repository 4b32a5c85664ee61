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

    <type name="Symbol" primitiveType="char" length="16" characterEncoding="US-ASCII" description="A-Z, 0-9, '.', '-' and '/', zero padded"/>
    <type name="Name" primitiveType="char" length="32" characterEncoding="US-ASCII" description="a-z, A-Z, 0-9, '.', '_' and '-', zero padded"/>
    <type name="Key" primitiveType="uint8" length="32" description="An SHA-256 value"/>
    <type name="Salt" primitiveType="uint8" length="16"/>
    <type name="Why" primitiveType="char" length="64" characterEncoding="US-ASCII" description="An operator's reason: printable, zero padded, at least one character"/>
    <type name="Addresses" primitiveType="char" length="128" characterEncoding="US-ASCII" description="From where a key may be used, separated by commas, zero padded; none for anywhere"/>
    <type name="Credential" primitiveType="uint8" length="64" description="Of a key, zero padded: the secret as the gateways sealed it, or the public key"/>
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
        <validValue name="DAY_LIMIT" description="the day's notional limit was reached">17</validValue>
        <validValue name="NO_ROOM" description="there is no room for another price level">18</validValue>
    </enum>
    <enum name="Role" encodingType="uint8">
        <validValue name="TRADER">1</validValue>
        <validValue name="OPERATOR">2</validValue>
        <validValue name="DROP_COPY_READER">3</validValue>
        <validValue name="MARKET_DATA_READER">4</validValue>
        <validValue name="RISK_OFFICER">5</validValue>
        <validValue name="GATEWAY" description="trades and asks for traders, whom each of its messages names">6</validValue>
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
    <enum name="Scope" encodingType="uint8" description="Whom a limit or a kill switch binds">
        <validValue name="ACCOUNT">1</validValue>
        <validValue name="PARTICIPANT">2</validValue>
        <validValue name="MARKET">3</validValue>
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
    </enum>
    <enum name="Liquidity" encodingType="uint8" description="FIX tag 851: who paid which fee; null where nothing traded">
        <validValue name="MAKER">1</validValue>
        <validValue name="TAKER">2</validValue>
        <validValue name="AUCTION">4</validValue>
    </enum>
    <enum name="RejectReason" encodingType="uint16" description="In the order of the checks: the first that fails wins">
        <validValue name="NONE">0</validValue>
        <validValue name="MALFORMED_COMMAND">1</validValue>
        <validValue name="UNSUPPORTED_VERSION">2</validValue>
        <validValue name="UNKNOWN_PARTICIPANT">3</validValue>
        <validValue name="NOT_RESUMED">4</validValue>
        <validValue name="SESSION_FENCED">5</validValue>
        <validValue name="INVALID_CONNECTION">6</validValue>
        <validValue name="CLIENT_SEQ_TOO_OLD">7</validValue>
        <validValue name="CLIENT_SEQ_GAP">8</validValue>
        <validValue name="NOT_PERMITTED">9</validValue>
        <validValue name="INVALID_CL_ORD_ID">20</validValue>
        <validValue name="DUPLICATE_CL_ORD_ID">21</validValue>
        <validValue name="UNKNOWN_INSTRUMENT">22</validValue>
        <validValue name="UNKNOWN_ACCOUNT">23</validValue>
        <validValue name="ACCOUNT_NOT_OWNED">24</validValue>
        <validValue name="UNKNOWN_ORDER">25</validValue>
        <validValue name="INVALID_SIDE">26</validValue>
        <validValue name="INVALID_ORD_TYPE">27</validValue>
        <validValue name="INVALID_TIME_IN_FORCE">28</validValue>
        <validValue name="INVALID_PRICE">29</validValue>
        <validValue name="INVALID_QUANTITY">30</validValue>
        <validValue name="QUANTITY_NOT_ABOVE_FILLED">31</validValue>
        <validValue name="NOTIONAL_OVERFLOW">32</validValue>
        <validValue name="INSUFFICIENT_BALANCE">33</validValue>
        <validValue name="ORDERS_FULL">35</validValue>
        <validValue name="PRICE_LEVELS_FULL">36</validValue>
        <validValue name="TOO_MANY_OPEN_ORDERS">37</validValue>
        <validValue name="WATCHED_ORDERS_FULL" description="trailing stops and ONE_CANCELS_OTHER orders of an instrument">39</validValue>
        <validValue name="CL_ORD_IDS_FULL">38</validValue>
        <validValue name="MARKET_KILLED">70</validValue>
        <validValue name="PARTICIPANT_KILLED">71</validValue>
        <validValue name="ACCOUNT_KILLED">72</validValue>
        <validValue name="ACCOUNT_NOT_VERIFIED">73</validValue>
        <validValue name="RATE_EXCEEDED">74</validValue>
        <validValue name="INVALID_STOP_PRICE">75</validValue>
        <validValue name="INVALID_DISPLAY_QTY">76</validValue>
        <validValue name="INVALID_MIN_QTY">77</validValue>
        <validValue name="INVALID_EXPIRE_TIME">78</validValue>
        <validValue name="INVALID_SELF_TRADE_PREVENTION">79</validValue>
        <validValue name="INVALID_POST_ONLY">80</validValue>
        <validValue name="INVALID_FOR_PHASE">81</validValue>
        <validValue name="INSTRUMENT_HALTED">82</validValue>
        <validValue name="MARKET_CLOSED">83</validValue>
        <validValue name="NO_REFERENCE_PRICE">84</validValue>
        <validValue name="PRICE_OUTSIDE_COLLAR">85</validValue>
        <validValue name="POST_ONLY_WOULD_TRADE">86</validValue>
        <validValue name="AMOUNT_TOO_SMALL" description="it buys, or sells, no lot at the prices in the book">96</validValue>
        <validValue name="STOP_WOULD_TRIGGER" description="the order asks to wait, and the last trade has reached its stop price">97</validValue>
        <validValue name="RESTRICTED_INSTRUMENT">87</validValue>
        <validValue name="ORDER_LOTS_LIMIT">88</validValue>
        <validValue name="ORDER_NOTIONAL_LIMIT">89</validValue>
        <validValue name="DAY_LOTS_LIMIT">90</validValue>
        <validValue name="DAY_NOTIONAL_LIMIT">91</validValue>
        <validValue name="POSITION_LIMIT">92</validValue>
        <validValue name="OPEN_ORDERS_LIMIT">93</validValue>
        <validValue name="INVALID_TIMEOUT">94</validValue>
        <validValue name="CANCEL_UNDER_WAY">95</validValue>
        <validValue name="INVALID_SYMBOL">50</validValue>
        <validValue name="DUPLICATE_SYMBOL">51</validValue>
        <validValue name="UNKNOWN_ASSET">52</validValue>
        <validValue name="INVALID_TICK_SIZE">53</validValue>
        <validValue name="INVALID_LOT_SIZE">54</validValue>
        <validValue name="INVALID_NAME">55</validValue>
        <validValue name="DUPLICATE_NAME">56</validValue>
        <validValue name="INVALID_CREDENTIAL">57</validValue>
        <validValue name="INVALID_ROLE">58</validValue>
        <validValue name="INVALID_AMOUNT">59</validValue>
        <validValue name="BALANCE_OVERFLOW">60</validValue>
        <validValue name="TOO_MANY">61</validValue>
        <validValue name="INVALID_DECIMALS">62</validValue>
        <validValue name="INVALID_WHY">100</validValue>
        <validValue name="UNKNOWN_TRADE">101</validValue>
        <validValue name="TRADE_BUSTED">102</validValue>
        <validValue name="INVALID_CALENDAR">103</validValue>
        <validValue name="INVALID_GROUP">104</validValue>
        <validValue name="INVALID_PHASE">105</validValue>
        <validValue name="INVALID_COLLAR">106</validValue>
        <validValue name="INVALID_LIMIT">107</validValue>
        <validValue name="INVALID_SCOPE">108</validValue>
        <validValue name="INVALID_FEES">109</validValue>
        <validValue name="NO_FEE_ACCOUNT">110</validValue>
        <validValue name="INVALID_STATUS">111</validValue>
        <validValue name="ACCOUNT_NOT_EMPTY">112</validValue>
        <validValue name="ACCOUNT_CLOSED">113</validValue>
        <validValue name="REQUEST_KEY_REUSED">114</validValue>
        <validValue name="NOT_HALTED">115</validValue>
        <validValue name="ALREADY_SO">116</validValue>
        <validValue name="BEHAVIOUR_NOT_NEXT" description="versions are activated one after the other">117</validValue>
        <validValue name="BEHAVIOUR_NOT_KNOWN" description="the leader&apos;s build, or by the command itself another node&apos;s, can&apos;t execute it">118</validValue>
        <validValue name="PARTICIPANT_DISABLED">119</validValue>
        <validValue name="LAST_OPERATOR" description="no other operator is enabled and not killed">120</validValue>
        <validValue name="DEADLINE_PASSED" description="the log&apos;s time is after the command&apos;s deadline">121</validValue>
        <validValue name="ORDER_MISMATCH" description="the order that a cancel names is not as the cancel describes it">122</validValue>
    </enum>
</types>
