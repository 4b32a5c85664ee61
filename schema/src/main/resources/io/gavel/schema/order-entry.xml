<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
 Order entry: what a client session sends to the cluster, and what comes back that is not an event.
 Ids below 50 go in, from 50 on they come out. Prices are in ticks, quantities in lots, amounts in minor
 units of their asset, times in nanoseconds of the log. Client order ids come last.

 A gateway says for whom it sends a command or a query: the participantId, an int32 in little endian, follows the
 message. Nothing follows what somebody sends for himself.

 From version 4 on a command may have a deadline: a log time above 0, an int64 in little endian, directly behind the
 message and before a participantId. After that time the command is rejected as DEADLINE_PASSED.
 Under behaviour 15 up to two claims may precede the deadline: "SYAS" (asset) or "SYIN" (instrument), an int32 id, and
 the 16 bytes of its symbol. The command is rejected as INSTRUMENT_CHANGED if that symbol has gone to another.
 From version 24 on one of them may be "LOOK", four zeros, a log time as an int64, and eight zeros. It says that a new order
 repeats none up to that time. The order is rejected as DAY_JUST_ENDED if a day's end has freed the id of a later order,
 and that order is less than two minutes old.
 From version 24 on a gateway may put an origin behind the claims of an order, a replace, a cancel or a mass cancel: "ORIG", the
 length of a route as an int32 up to 255, a FIX session's key and its owner as int64, and the route, padded to a multiple of
 eight bytes. The command is rejected as SESSION_FENCED if the cluster has seen a higher owner of that key.

 From version 10 on a command may end with the byte 1. It says that its sender has gathered what funds there are, so the
 command is never answered by NEEDS_FUNDS. The messages with ids from 32 to 46 are those of shards. Like queries they have no
 clientSeq, although some change the state: each is safe to send again.

 From version 16 on an order or a replace may instead end with an int64 and a byte. The int64 is the eventSeq since which it
 has waited at its sender, or 0. The byte is 2 for the first try, 3 for a further one, 4 for the last one, and 5 + n for the last
 one while shard n is out of reach. In its NEEDS_FUNDS report, side is SELL if the base asset lacks and else BUY, lastPxTicks is
 the amount wanted, and stopPriceTicks the least amount that is of use.
 A stopPriceTicks of -1 asks for positions. A SendFunds whose automatic is 4 then makes a sending for each account of
 the owner. Its row comes a second time with -1 as the total's high half, and balance + sent - received as the low half. An
 AwaitFunds with that high half waits for the sendSeq in its low half. An AdminReport with NEEDS_FUNDS has the why "lacks N".

 The fixed part of a NewOrderSingle or an OrderCancelReplaceRequest may end before stopPriceTicks. Its blockLength then
 says so, and the fields from there on are not given.

 From version 21 on an order has parties: three short codes, and partyMarks. That has four bits for each term, 0 where the
 term is not given. From the lowest up: the capacity (1 agency, 2 principal, 3 riskless principal); the kinds of the client,
 the decision maker and the executor (1 unspecified, 2 person, 3 algorithm, 4 firm); whether it is algorithmic (1 yes, 2 no);
 and a sell's mark (1 short, 2 short exempt, 3 long). The codes 0 NONE, 1 AGGR, 2 PNAL and 3 NORE have the kind 1.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   xmlns:xi="http://www.w3.org/2001/XInclude"
                   package="io.gavel.schema"
                   id="1"
                   version="24"
                   semanticVersion="1.0"
                   description="Between a client and the cluster"
                   byteOrder="littleEndian">
    <xi:include href="types.xml"/>

    <sbe:message name="NewOrderSingle" id="1" description="Answered by an ExecutionReport with this clientSeq">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="priceTicks" id="4" type="int64" description="1..Limits.PRICE_TICKS_MAX; 0 where ordType is MARKET"/>
        <field name="quantityLots" id="5" type="int64" description="1..Limits.ORDER_LOTS_MAX; 0 where amountMinor is given"/>
        <field name="instrumentId" id="6" type="int32"/>
        <field name="side" id="7" type="Side"/>
        <field name="ordType" id="8" type="OrdType"/>
        <field name="timeInForce" id="9" type="TimeInForce"/>
        <field name="stopPriceTicks" id="10" type="int64" description="1..Limits.PRICE_TICKS_MAX for STOP, STOP_LIMIT and ONE_CANCELS_OTHER; 0 where a trailing one is to come from the last trade; else 0"/>
        <field name="displayQtyLots" id="11" type="int64" description="what an iceberg shows at a time; 0 shows all"/>
        <field name="minQtyLots" id="12" type="int64" description="that must trade at once; 0 for none"/>
        <field name="expireTimeNs" id="13" type="int64" description="log time, for GTD; else 0"/>
        <field name="selfTradePrevention" id="14" type="SelfTradePrevention"/>
        <field name="selfTradeScope" id="15" type="SelfTradeScope"/>
        <field name="postOnly" id="16" type="PostOnly"/>
        <field name="amountMinor" id="17" type="int64" description="of the quote asset, to spend or to obtain by a MARKET order whose quantityLots is 0; else 0"/>
        <field name="trailTicks" id="18" type="int64" description="distance at which the stop price of a STOP or STOP_LIMIT follows the last trade; else 0"/>
        <field name="stopLimitTicks" id="19" type="int64" description="limit of a ONE_CANCELS_OTHER order once it is triggered, 0 for market; else 0"/>
        <field name="trailBps" id="20" type="int32" description="the distance in basis points of the price, 1..9999, instead of trailTicks; else 0"/>
        <field name="reusedOrderId" id="21" type="int64" sinceVersion="4" description="the closed order that had this clOrdId last, which may be named once a day; else 0"/>
        <field name="amountBeforeFee" id="22" type="uint8" sinceVersion="4" description="1 where a buyer pays the fee on top of amountMinor"/>
        <field name="fundsRequired" id="23" type="uint8" sinceVersion="4" description="1 to reject a market buy that the balance does not pay for"/>
        <field name="stopMustWait" id="24" type="uint8" sinceVersion="4" description="1 to reject an order whose stop price is already reached"/>
        <field name="nextActionId" id="25" type="int64" sinceVersion="9" description="1 more than the id of the newest corporate action that the sender knows; 0 for no check; from behaviour 15, negated where the actions on the former shards of the asset count too"/>
        <field name="clientCode" id="26" type="uint32" sinceVersion="21" description="the first of the four fields of its parties"/>
        <field name="decisionMakerCode" id="27" type="uint32" sinceVersion="21"/>
        <field name="executorCode" id="28" type="uint32" sinceVersion="21"/>
        <field name="partyMarks" id="29" type="uint32" sinceVersion="21"/>
        <data name="clOrdId" id="3" type="ClOrdId" description="the client&apos;s, unique per participant and day, and among its open orders"/>
    </sbe:message>

    <sbe:message name="OrderCancelRequest" id="2" description="Names the order by orderId, or by origClOrdId where orderId is 0; from version 4 on, all else that it gives must fit the order">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="orderId" id="2" type="int64"/>
        <field name="accountId" id="4" type="int64" sinceVersion="4" description="0 for any"/>
        <field name="instrumentId" id="5" type="int32" sinceVersion="4" description="0 for any"/>
        <field name="side" id="6" type="uint8" sinceVersion="4" description="a value of Side; 0 for any"/>
        <data name="origClOrdId" id="3" type="ClOrdId"/>
    </sbe:message>

    <sbe:message name="OrderCancelReplaceRequest" id="3" description="Keeps its place in the queue only where the price stays and the open quantity falls">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="orderId" id="2" type="int64"/>
        <field name="priceTicks" id="5" type="int64"/>
        <field name="orderQtyLots" id="6" type="int64" description="new total, filled part included, as in FIX"/>
        <field name="stopPriceTicks" id="7" type="int64" description="of a stop order that waits; 0 keeps it"/>
        <field name="displayQtyLots" id="8" type="int64" description="of an iceberg; 0 keeps it"/>
        <field name="expireTimeNs" id="9" type="int64" description="of a GTD order; 0 keeps it"/>
        <field name="postOnly" id="10" type="uint8" sinceVersion="4" description="a value of PostOnly; 0 keeps it"/>
        <field name="selfTradePrevention" id="11" type="uint8" sinceVersion="4" description="a value of SelfTradePrevention, where a scope is given"/>
        <field name="selfTradeScope" id="12" type="uint8" sinceVersion="4" description="a value of SelfTradeScope; 0 keeps both"/>
        <field name="endsIfFilled" id="13" type="uint8" sinceVersion="4" description="1 where a quantity that is not above the filled one ends the order as filled"/>
        <field name="stopMustWait" id="14" type="uint8" sinceVersion="4" description="1 to reject a new stop price that is already reached"/>
        <field name="instrumentId" id="15" type="int32" sinceVersion="6" description="in whose ticks and lots it counts; 0 for the order&apos;s, unless that has taken its symbol over and another connection entered the order"/>
        <field name="clientCode" id="16" type="uint32" sinceVersion="21" description="the first of the four fields of its parties; a term that is not given stays"/>
        <field name="decisionMakerCode" id="17" type="uint32" sinceVersion="21"/>
        <field name="executorCode" id="18" type="uint32" sinceVersion="21"/>
        <field name="partyMarks" id="19" type="uint32" sinceVersion="21"/>
        <data name="origClOrdId" id="3" type="ClOrdId"/>
        <data name="clOrdId" id="4" type="ClOrdId" description="the order&apos;s new one; none keeps the old"/>
    </sbe:message>

    <sbe:message name="Resume" id="4" description="First message of a session and first after a new leader; the newest of a connection fences older sessions off">
        <field name="lastReportSeq" id="1" type="int64" description="the last report that the client has; 0 for none"/>
        <field name="correlationId" id="2" type="int64" description="given back in ResumeAck"/>
        <field name="connectionId" id="3" type="int32" description="0..Limits.CONNECTIONS_PER_PARTICIPANT_MAX - 1"/>
        <field name="sdkVersion" id="4" type="int32" description="semantic version, 8 bits each; above it bit 24, where the client uses all shards"/>
        <field name="venueId" id="5" type="int64" sinceVersion="5" description="as the last ResumeAck gave it; 0 where there was none"/>
        <field name="epoch" id="6" type="int32" sinceVersion="5" description="likewise"/>
        <field name="epochAfterSeq" id="7" type="int64" sinceVersion="5" description="likewise"/>
    </sbe:message>

    <sbe:message name="MassCancelRequest" id="5" description="Cancels the participant&apos;s orders that fit; answered by a CommandReport, resultId 1 where some are still being cancelled, else 0">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="accountId" id="2" type="int64" description="0 for all"/>
        <field name="instrumentId" id="3" type="int32" description="0 for all"/>
        <field name="side" id="4" type="Side" description="the null value for both"/>
    </sbe:message>

    <sbe:message name="SetCancelOnDisconnect" id="6" description="Answered by a CommandReport">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="graceNs" id="2" type="int64" description="after which the orders of a connection without a session are cancelled; 0 for never"/>
    </sbe:message>

    <sbe:message name="SetDeadMansTimer" id="7" description="Sets or renews the connection&apos;s timer, or that of the trader for whom a gateway sends it; answered by a CommandReport, resultId the log time at which it runs out">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="timeoutNs" id="2" type="int64" description="after which the orders of the connection, or all of the trader, are cancelled; 0 for never"/>
    </sbe:message>

    <sbe:message name="RecordRefusal" id="112" sinceVersion="23" description="A gateway tells of an order that it has refused itself; answered by a CommandReport">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="side" id="2" type="Side" description="the null value where it is not known"/>
        <field name="clOrdId" id="3" type="LongText" description="this and the next three as the order had them; empty for none"/>
        <field name="symbol" id="4" type="ShortText"/>
        <field name="price" id="5" type="ShortText"/>
        <field name="quantity" id="6" type="ShortText"/>
        <field name="reason" id="7" type="LongText" description="what its sender was told"/>
    </sbe:message>

    <sbe:message name="TakeFixSession" id="115" sinceVersion="24" description="A gateway becomes the owner of a FIX session; answered by a CommandReport, resultId the new owner">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="sessionKey" id="2" type="int64"/>
        <field name="formerOwner" id="3" type="int64" description="it is rejected as SESSION_FENCED if the session has another"/>
    </sbe:message>

    <sbe:message name="SaveFixSession" id="116" sinceVersion="24" description="The owner of a FIX session replaces its journal; answered by a CommandReport">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="sessionKey" id="2" type="int64"/>
        <field name="owner" id="3" type="int64" description="it is rejected as SESSION_FENCED if the session has another"/>
        <data name="journal" id="4" type="varBytes" description="at most 1,024 bytes"/>
    </sbe:message>

    <sbe:message name="FenceFixSession" id="117" sinceVersion="24" description="A gateway tells a further shard the new owner of a FIX session; answered by a CommandReport">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="sessionKey" id="2" type="int64"/>
        <field name="owner" id="3" type="int64" description="it is rejected as SESSION_FENCED if the shard has seen a higher one"/>
    </sbe:message>

    <sbe:message name="FixSessionQuery" id="118" sinceVersion="24" description="Of operators and gateways; answered by FixSessionReply">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="afterKey" id="2" type="int64" description="page cursor; 0 first"/>
        <field name="compId" id="3" type="Name" description="only this one; else empty"/>
    </sbe:message>

    <sbe:message name="FixSessionReply" id="119" sinceVersion="24" description="One page of FIX sessions, removed ones too">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="nextKey" id="2" type="int64" description="ask again after this; 0 at the end"/>
        <group name="sessions" id="3" dimensionType="groupSizeEncoding" description="by ascending key">
            <field name="sessionKey" id="4" type="int64"/>
            <field name="owner" id="5" type="int64"/>
            <field name="participantId" id="6" type="int32"/>
            <field name="compId" id="7" type="Name"/>
            <data name="definition" id="8" type="varBytes" description="empty once it is removed"/>
            <data name="journal" id="9" type="varBytes"/>
        </group>
    </sbe:message>

    <sbe:message name="Bracket" id="8" description="Never sent alone: these fields may follow the fixed ones of a NewOrderSingle, whose blockLength then includes them">
        <field name="takeProfitTicks" id="1" type="int64" description="limit of the exit; 0 for none"/>
        <field name="stopLossTicks" id="2" type="int64" description="stop price of the exit; 0 for none"/>
        <field name="stopLossLimitTicks" id="3" type="int64" description="limit of the exit once it is triggered; 0 for market"/>
    </sbe:message>

    <sbe:message name="AccountQuery" id="10" description="Answered by AccountReply">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="afterAssetId" id="3" type="int32" description="page cursor from the last reply; 0 first"/>
        <field name="withTransit" id="4" type="uint8" sinceVersion="10" description="1 adds to each balance what it has sent to other shards, less what it has received"/>
    </sbe:message>

    <sbe:message name="AccountListQuery" id="11" description="Answered by AccountListReply; an operator sees every account, others their own">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="afterAccountId" id="2" type="int64" description="page cursor; 0 first"/>
    </sbe:message>

    <sbe:message name="OrderQuery" id="12" description="One open order of the asker, answered by OrderReply">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="orderId" id="2" type="int64" description="0: by clOrdId"/>
        <data name="clOrdId" id="3" type="ClOrdId"/>
    </sbe:message>

    <sbe:message name="OpenOrdersQuery" id="13" description="Open orders of the asker by ascending order slot, answered by OrderReply">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="accountId" id="2" type="int64" description="0 for all"/>
        <field name="cursor" id="3" type="int64" description="page cursor from the last reply; 0 first"/>
        <field name="instrumentId" id="4" type="int32" description="0 for all"/>
    </sbe:message>

    <sbe:message name="InstrumentQuery" id="14" description="Answered by InstrumentReply">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="afterInstrumentId" id="2" type="int32" description="page cursor; 0 first"/>
    </sbe:message>

    <sbe:message name="SymbolQuery" id="113" sinceVersion="24" description="Answered by SymbolReply">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="symbol" id="2" type="Symbol"/>
    </sbe:message>

    <sbe:message name="SymbolReply" id="114" sinceVersion="24" description="What has a symbol">
        <field name="correlationId" id="1" type="int64"/>
        <field name="instrumentId" id="2" type="int32" description="of the newest instrument; 0 for none"/>
        <field name="assetId" id="3" type="int32" description="0 for none"/>
    </sbe:message>

    <sbe:message name="ParticipantQuery" id="15" description="Operators only; answered by ParticipantReply">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="afterParticipantId" id="2" type="int32" description="page cursor; -1 first"/>
    </sbe:message>

    <sbe:message name="DirectoryQuery" id="100" sinceVersion="19" description="Operators and risk officers only; answered by ParticipantReply or AccountListReply, whose rows are in the order of the selection">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="afterId" id="2" type="int32" description="page cursor: the id of the last row; -1 first"/>
        <field name="ownerId" id="3" type="int32" description="of OWNED_ACCOUNTS"/>
        <field name="selection" id="4" type="Selection"/>
        <field name="name" id="5" type="Name" description="of NAME and NAME_PREFIX"/>
        <field name="withTerms" id="6" type="uint8" sinceVersion="21" description="1 selects those who have an LEI or required terms, in place of MEMBERS"/>
    </sbe:message>

    <sbe:message name="SelfQuery" id="16" description="Who is asking; answered by SelfReply">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
    </sbe:message>

    <sbe:message name="TradingStateQuery" id="17" description="Answered by TradingStateReply">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="afterInstrumentId" id="2" type="int32" description="page cursor; 0 first"/>
    </sbe:message>

    <sbe:message name="LimitQuery" id="18" description="Answered by LimitReply; operators and risk officers see all, others their own">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="ownerId" id="2" type="int64" description="account or participant"/>
        <field name="afterRow" id="3" type="int32" description="page cursor; 0 first"/>
        <field name="scope" id="4" type="Scope" description="ACCOUNT or PARTICIPANT"/>
    </sbe:message>
    <sbe:message name="WorthLimitQuery" id="110" sinceVersion="21" description="Answered by WorthLimitReply; operators and risk officers see all, others their own">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="cursor" id="2" type="int64" description="from the last reply; 0 first"/>
        <field name="participantId" id="3" type="int32" description="with its accounts; -1 for all that the asker sees"/>
    </sbe:message>

    <sbe:message name="GroupQuery" id="19" description="Answered by GroupReply">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="afterGroupId" id="2" type="int32" description="page cursor; -1 first"/>
    </sbe:message>

    <sbe:message name="AssetQuery" id="20" description="Answered by AssetReply">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="afterAssetId" id="2" type="int32" description="page cursor; 0 first"/>
    </sbe:message>

    <sbe:message name="ApiKeyQuery" id="21" description="Answered by ApiKeyReply; operators and gateways see all keys, traders their own">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="afterKeyId" id="2" type="Name" description="page cursor; empty first"/>
    </sbe:message>

    <sbe:message name="StaffQuery" id="101" sinceVersion="21" description="Of staff and consoles; answered by StaffReply">
        <field name="correlationId" id="1" type="int64"/>
        <field name="afterId" id="2" type="int32" description="page cursor; -1 first"/>
        <field name="participantId" id="3" type="int32" description="only this one; else -1"/>
        <field name="name" id="4" type="Name" description="only this one; else empty"/>
    </sbe:message>

    <sbe:message name="StaffReply" id="102" sinceVersion="21" description="One page of staff and consoles, by ascending id">
        <field name="correlationId" id="1" type="int64"/>
        <field name="nextId" id="2" type="int32" description="-1 on the last page"/>
        <field name="demanded" id="3" type="uint8"/>
        <group name="logons" id="4" dimensionType="groupSizeEncoding">
            <field name="participantId" id="5" type="int32"/>
            <field name="name" id="6" type="Name"/>
            <field name="role" id="7" type="Role"/>
            <field name="kind" id="8" type="LogonKind"/>
            <field name="disabled" id="9" type="uint8"/>
            <field name="needsPass" id="10" type="uint8"/>
            <field name="factorId" id="11" type="int64"/>
            <field name="passes" id="12" type="int32"/>
            <field name="iterations" id="13" type="int32"/>
            <field name="salt" id="14" type="Salt" description="only for a console"/>
            <field name="keyStart" id="15" type="Salt" description="the first half of the stored key, only for a console that asks for one PERSON"/>
            <field name="unclaimed" id="16" type="uint8" sinceVersion="23" description="1 for a PROVIDER logon as which nobody has signed on yet"/>
        </group>
    </sbe:message>

    <sbe:message name="ProposalQuery" id="120" sinceVersion="23" description="Of staff; answered by ProposalReply">
        <field name="correlationId" id="1" type="int64"/>
        <field name="afterId" id="2" type="int64" description="page cursor; 0 first"/>
    </sbe:message>

    <sbe:message name="ProposalReply" id="121" sinceVersion="23" description="The next command that waits for a second person, of those that the asker may send">
        <field name="correlationId" id="1" type="int64"/>
        <field name="proposalId" id="2" type="int64" description="0 where none is left"/>
        <field name="expireTimeNs" id="3" type="int64"/>
        <field name="proposerId" id="4" type="int32"/>
        <field name="controlOn" id="5" type="uint8"/>
        <data name="command" id="6" type="varBytes" description="a message of the admin schema, with its header"/>
    </sbe:message>

    <sbe:message name="CalendarQuery" id="22" description="Answered by CalendarReply">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="groupId" id="2" type="int32" description="0..255"/>
    </sbe:message>

    <sbe:message name="FeeQuery" id="23" sinceVersion="4" description="What the asker pays; answered by FeeReply">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
    </sbe:message>

    <sbe:message name="CorporateActionQuery" id="30" sinceVersion="7" description="Answered by CorporateActionReply; for operators and risk officers">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
    </sbe:message>

    <sbe:message name="ActionLogQuery" id="31" sinceVersion="9" description="The corporate actions since behaviour 8; answered by ActionLogReply, for everybody">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="afterActionId" id="2" type="int64" description="page cursor; 0 first"/>
    </sbe:message>

    <sbe:message name="DayRollQuery" id="28" sinceVersion="6" description="Answered by DayRollReply">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
    </sbe:message>

    <sbe:message name="FeeTableQuery" id="29" sinceVersion="6" description="Operators and risk officers only; answered by FeeTableReply">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="fromRow" id="2" type="int32" description="page cursor from the last reply; 0 first"/>
    </sbe:message>

    <sbe:message name="ResumeAck" id="50" description="Answer to Resume; missed reports that are in the window come before it, in order">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="nextClientSeq" id="2" type="int64" description="the sequence that the next command must have"/>
        <field name="firstReportSeq" id="3" type="int64" description="oldest report still in the window"/>
        <field name="lastReportSeq" id="4" type="int64" description="newest report"/>
        <field name="participantId" id="5" type="int32"/>
        <field name="connectionId" id="6" type="int32"/>
        <field name="commandWindow" id="7" type="int32" description="commands a client may have unanswered"/>
        <field name="reason" id="8" type="RejectReason" description="NONE where the session now owns the connection"/>
        <field name="venueId" id="9" type="int64" sinceVersion="5" description="where it or the epoch is not the one that Resume named, the reason is NOT_RESUMED"/>
        <field name="epoch" id="10" type="int32" sinceVersion="5" description="begun by the newest restore; 0 before the first"/>
        <field name="keptEventSeq" id="11" type="int64" sinceVersion="5" description="with NOT_RESUMED: the last event that the venue has of the epoch that Resume named; nextClientSeq and lastReportSeq are as of then"/>
        <field name="epochAfterSeq" id="12" type="int64" sinceVersion="5" description="the last event before the epoch"/>
        <field name="shardCount" id="13" type="int32" sinceVersion="10" description="of the venue; 0 where it has no shards"/>
    </sbe:message>

    <sbe:message name="CommandReject" id="51" description="A sequenced command that was not executed and used no sequence up">
        <field name="clientSeq" id="1" type="int64"/>
        <field name="expectedClientSeq" id="2" type="int64"/>
        <field name="reason" id="3" type="RejectReason" description="MALFORMED_COMMAND, NOT_RESUMED, SESSION_FENCED, CLIENT_SEQ_GAP or CLIENT_SEQ_TOO_OLD"/>
    </sbe:message>

    <sbe:message name="CommandOutcome" id="52" description="A command seen before: what came of it, never executed again">
        <field name="clientSeq" id="1" type="int64"/>
        <field name="resultId" id="2" type="int64" description="order id, or the id that an admin command made"/>
        <field name="eventSeq" id="3" type="int64" description="of the report that answered it"/>
        <field name="reason" id="4" type="RejectReason" description="NONE where it was accepted"/>
    </sbe:message>

    <sbe:message name="SessionFenced" id="53" description="To an older session when a newer one resumes its connection">
        <field name="connectionId" id="1" type="int32"/>
    </sbe:message>

    <sbe:message name="QueryReject" id="54" description="A query that has no answer">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="reason" id="2" type="RejectReason"/>
    </sbe:message>

    <sbe:message name="AccountReply" id="55" description="One page of an account">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="participantId" id="3" type="int32"/>
        <field name="nextAssetId" id="4" type="int32" description="ask again after this; 0 at the end"/>
        <field name="status" id="5" type="AccountStatus"/>
        <field name="killed" id="6" type="uint8" description="1 where a kill switch binds it"/>
        <group name="balances" id="7" dimensionType="groupSizeEncoding" description="that are not zero, by ascending asset">
            <field name="balanceMinor" id="8" type="int64" description="held part included"/>
            <field name="heldMinor" id="9" type="int64"/>
            <field name="assetId" id="10" type="int32"/>
            <field name="symbol" id="11" type="Symbol"/>
            <field name="decimals" id="12" type="uint8"/>
            <field name="debtMinor" id="13" type="int64" sinceVersion="11" description="that the account owes on this shard; a row may have nothing else"/>
        </group>
    </sbe:message>

    <sbe:message name="AccountListReply" id="56" description="One page of accounts">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="nextAccountId" id="2" type="int64" description="ask again after this; 0 at the end"/>
        <group name="accounts" id="3" dimensionType="groupSizeEncoding" description="by ascending id">
            <field name="accountId" id="4" type="int64"/>
            <field name="participantId" id="5" type="int32"/>
        </group>
    </sbe:message>

    <sbe:message name="OrderReply" id="57" description="One page of open orders">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="nextCursor" id="2" type="int64" description="ask again from this; 0 at the end"/>
        <group name="orders" id="3" dimensionType="groupSizeEncoding" description="by ascending order slot">
            <field name="orderId" id="4" type="int64"/>
            <field name="accountId" id="6" type="int64"/>
            <field name="priceTicks" id="7" type="int64"/>
            <field name="orderQtyLots" id="8" type="int64"/>
            <field name="cumQtyLots" id="9" type="int64"/>
            <field name="leavesQtyLots" id="10" type="int64"/>
            <field name="entryTimeNs" id="11" type="int64" description="log time"/>
            <field name="instrumentId" id="12" type="int32"/>
            <field name="side" id="13" type="Side"/>
            <field name="timeInForce" id="14" type="TimeInForce"/>
            <field name="stopPriceTicks" id="15" type="int64"/>
            <field name="displayQtyLots" id="16" type="int64" description="0 shows all"/>
            <field name="expireTimeNs" id="17" type="int64"/>
            <field name="ordType" id="18" type="OrdType"/>
            <field name="waiting" id="19" type="uint8" description="1 where it is in no book: a stop that was not triggered, or at the close"/>
            <field name="heldMinor" id="20" type="int64" description="what it binds: of the base asset for a sell, else of the quote asset, fees included"/>
            <field name="exitHeldMinor" id="21" type="int64" sinceVersion="15" description="what a bracket&apos;s entry binds for its exit, of the other asset"/>
            <field name="clientCode" id="22" type="uint32" sinceVersion="21"/>
            <field name="decisionMakerCode" id="23" type="uint32" sinceVersion="21"/>
            <field name="executorCode" id="24" type="uint32" sinceVersion="21"/>
            <field name="partyMarks" id="25" type="uint32" sinceVersion="21"/>
            <data name="clOrdId" id="5" type="ClOrdId"/>
        </group>
    </sbe:message>

    <sbe:message name="InstrumentReply" id="58" description="One page of instruments. An id that was skipped has a delisted row whose symbol is ~ and the id">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="nextInstrumentId" id="2" type="int32" description="ask again after this; 0 at the end"/>
        <group name="instruments" id="3" dimensionType="groupSizeEncoding" description="by ascending id">
            <field name="tickSize" id="4" type="int64" description="price step: 1/10^12 of the quote asset for one of the base asset"/>
            <field name="lotSize" id="5" type="int64" description="in minor units of the base asset"/>
            <field name="instrumentId" id="6" type="int32"/>
            <field name="baseAssetId" id="7" type="int32"/>
            <field name="quoteAssetId" id="8" type="int32"/>
            <field name="symbol" id="9" type="Symbol"/>
            <field name="baseSymbol" id="10" type="Symbol"/>
            <field name="quoteSymbol" id="11" type="Symbol"/>
            <field name="baseDecimals" id="12" type="uint8"/>
            <field name="quoteDecimals" id="13" type="uint8"/>
            <field name="delisted" id="14" type="uint8" sinceVersion="6"/>
            <field name="successorId" id="15" type="int32" sinceVersion="6" description="the instrument that took its symbol; 0 for none"/>
            <field name="formerSymbol" id="16" type="Symbol" sinceVersion="6" description="where it has a successor; symbol then ends in a tilde and its id, so that no client finds it by its symbol"/>
        </group>
    </sbe:message>

    <sbe:message name="ParticipantReply" id="59" description="One page of participants">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="nextParticipantId" id="2" type="int32" description="ask again after this; -1 at the end"/>
        <group name="participants" id="3" dimensionType="groupSizeEncoding" description="by ascending id">
            <field name="participantId" id="4" type="int32"/>
            <field name="role" id="5" type="Role"/>
            <field name="name" id="6" type="Name"/>
            <field name="ofParticipantId" id="7" type="int32" description="whose executions a drop copy reader reads; else -1"/>
            <field name="killed" id="8" type="uint8"/>
            <field name="connections" id="9" type="uint16" description="bit n is set where a session has connection n"/>
            <field name="disabled" id="10" type="uint8" sinceVersion="3"/>
            <field name="exactRole" id="11" type="Role" sinceVersion="11" description="role is MARKET_DATA_READER where this is newer than version 10, as older decoders fail on an unknown value"/>
            <field name="lei" id="12" type="LegalEntityId" sinceVersion="21"/>
            <field name="requiredTerms" id="13" type="uint8" sinceVersion="21" description="bits from the lowest up: capacity, client, decision maker, executor"/>
        </group>
    </sbe:message>

    <sbe:message name="SelfReply" id="60" description="Who asked">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="participantId" id="3" type="int32"/>
        <field name="ofParticipantId" id="4" type="int32" description="whose executions a drop copy reader reads; else -1"/>
        <field name="role" id="5" type="Role"/>
        <field name="name" id="6" type="Name"/>
        <field name="killed" id="7" type="uint8" description="1 where a kill switch binds the whole participant"/>
        <field name="eventSeq" id="8" type="int64" description="of the newest event"/>
        <field name="epoch" id="9" type="int32" sinceVersion="5" description="begun by the newest restore; 0 before the first"/>
        <field name="exactRole" id="10" type="Role" sinceVersion="11" description="role is MARKET_DATA_READER where this is newer than version 10, as older decoders fail on an unknown value"/>
        <field name="lei" id="11" type="LegalEntityId" sinceVersion="21"/>
        <field name="requiredTerms" id="12" type="uint8" sinceVersion="21" description="bits from the lowest up: capacity, client, decision maker, executor"/>
    </sbe:message>

    <sbe:message name="TradingStateReply" id="61" description="One page of instruments as they trade now">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="nextInstrumentId" id="2" type="int32" description="ask again after this; 0 at the end"/>
        <field name="marketHalted" id="3" type="uint8"/>
        <field name="marketKilled" id="4" type="uint8"/>
        <group name="instruments" id="5" dimensionType="groupSizeEncoding" description="by ascending id">
            <field name="phaseUntilNs" id="6" type="int64" description="log time; 0 where no timer ends the phase"/>
            <field name="referencePriceTicks" id="7" type="int64" description="0 for none"/>
            <field name="lastPriceTicks" id="8" type="int64" description="of the last trade; 0 before the first"/>
            <field name="pauseNs" id="9" type="int64"/>
            <field name="instrumentId" id="10" type="int32"/>
            <field name="groupId" id="11" type="int32"/>
            <field name="staticBandBps" id="12" type="int32" description="0 for none"/>
            <field name="dynamicBandBps" id="13" type="int32" description="0 for none"/>
            <field name="feeClass" id="14" type="int32"/>
            <field name="phase" id="15" type="TradingPhase"/>
            <field name="halted" id="16" type="uint8" description="1 where an operator halted this instrument"/>
            <field name="delisted" id="17" type="uint8" sinceVersion="6"/>
        </group>
    </sbe:message>

    <sbe:message name="LimitReply" id="62" description="One page of limits">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="nextRow" id="2" type="int32" description="ask again after this; 0 at the end"/>
        <group name="limits" id="3" dimensionType="groupSizeEncoding">
            <field name="value" id="4" type="int64"/>
            <field name="burst" id="5" type="int32" description="of ORDER_RATE; else 0"/>
            <field name="instrumentId" id="6" type="int32" description="0 for every instrument"/>
            <field name="limitType" id="7" type="LimitType"/>
            <field name="assetId" id="8" type="int32" sinceVersion="24" description="of a notional for each instrument of this quote asset; else 0"/>
        </group>
    </sbe:message>
    <sbe:message name="WorthLimitReply" id="111" sinceVersion="21" description="One page of worth limits, which may be empty although more follow">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="nextCursor" id="2" type="int64" description="0 at the end"/>
        <field name="shardId" id="3" type="int32"/>
        <field name="shardCount" id="4" type="int32" description="that share each limit; 1 without shards"/>
        <group name="limits" id="5" dimensionType="groupSizeEncoding">
            <field name="valueMinor" id="6" type="int64" description="the whole limit"/>
            <field name="usedMinor" id="7" type="int64" description="on this shard"/>
            <field name="ownerId" id="8" type="int64" description="account or participant"/>
            <field name="participantId" id="9" type="int32"/>
            <field name="assetId" id="10" type="int32" description="the quote asset"/>
            <field name="scope" id="11" type="Scope" description="ACCOUNT or PARTICIPANT"/>
            <field name="worthType" id="12" type="WorthType"/>
            <field name="blocked" id="13" type="uint8" description="1 while the owner may be above a share on another shard"/>
        </group>
    </sbe:message>

    <sbe:message name="GroupReply" id="63" description="Groups of instruments that have instruments or a calendar">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="nextGroupId" id="2" type="int32" description="ask again after this; -1 at the end"/>
        <group name="groups" id="3" dimensionType="groupSizeEncoding">
            <field name="nextPhaseNs" id="4" type="int64" description="log time of the next change; 0 without a calendar"/>
            <field name="groupId" id="5" type="int32"/>
            <field name="tradingDate" id="6" type="int32" description="days since 1970-01-01; 0 before the first"/>
            <field name="phase" id="7" type="TradingPhase"/>
            <field name="nextPhase" id="8" type="TradingPhase"/>
            <field name="zone" id="9" type="Zone"/>
        </group>
    </sbe:message>

    <sbe:message name="AssetReply" id="64" description="One page of assets">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="nextAssetId" id="2" type="int32" description="ask again after this; 0 at the end"/>
        <group name="assets" id="3" dimensionType="groupSizeEncoding" description="by ascending id">
            <field name="assetId" id="4" type="int32"/>
            <field name="decimals" id="5" type="uint8"/>
            <field name="symbol" id="6" type="Symbol"/>
            <field name="outsideId" id="7" type="OutsideId" sinceVersion="9"/>
        </group>
    </sbe:message>

    <sbe:message name="ApiKeyLookup" id="125" sinceVersion="19" description="Answered by one ApiKeyReply, with those of the keys that exist and that the asker may see">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="participantId" id="2" type="int32" description="whose keys are wanted, where no ids are given"/>
        <group name="keys" id="3" dimensionType="groupSizeEncoding" description="at most 32">
            <field name="keyId" id="4" type="Name"/>
        </group>
    </sbe:message>

    <sbe:message name="ApiKeyReply" id="65" description="One page of API keys">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="nextKeyId" id="2" type="Name" description="ask again after this; empty at the end"/>
        <group name="keys" id="3" dimensionType="groupSizeEncoding" description="by ascending keyId">
            <field name="keyId" id="4" type="Name"/>
            <field name="participantId" id="5" type="int32"/>
            <field name="kind" id="6" type="KeyKind"/>
            <field name="rights" id="7" type="KeyRights"/>
            <field name="expireTimeNs" id="8" type="int64" description="log time; 0 for never"/>
            <field name="addresses" id="9" type="Addresses"/>
            <field name="credential" id="10" type="Credential"/>
            <field name="mayWithdraw" id="11" type="uint8" sinceVersion="11"/>
            <field name="ownerRole" id="12" type="Role" sinceVersion="19"/>
        </group>
    </sbe:message>

    <sbe:message name="CalendarReply" id="66" description="The trading calendar of a group, with the fields of SetCalendar">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="preOpenSecond" id="2" type="int32"/>
        <field name="openingAuctionSecond" id="3" type="int32"/>
        <field name="continuousSecond" id="4" type="int32"/>
        <field name="closingAuctionSecond" id="5" type="int32"/>
        <field name="postCloseSecond" id="6" type="int32"/>
        <field name="closedSecond" id="7" type="int32"/>
        <field name="weekdays" id="8" type="uint8" description="bit 0 Monday to bit 6 Sunday; 0 where the group has no calendar"/>
        <field name="zone" id="9" type="Zone"/>
        <group name="days" id="10" dimensionType="groupSizeEncoding" description="ascending: dates that are no ordinary trading day">
            <field name="date" id="11" type="int32" description="days since 1970-01-01"/>
            <field name="closingAuctionSecond" id="12" type="int32" description="of a half day; 0 for a holiday"/>
        </group>
    </sbe:message>

    <sbe:message name="ReportBatch" id="67" description="Reports of the session&apos;s connection, in order: a packed batch of events follows, see events.xml">
    </sbe:message>

    <sbe:message name="FeeReply" id="68" sinceVersion="4" description="The rates that apply to a participant now">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="participantId" id="2" type="int32"/>
        <field name="volumeMinor" id="7" type="int64" sinceVersion="11" description="of the last 30 days, as of the last roll"/>
        <field name="nextTierVolumeMinor" id="8" type="int64" sinceVersion="11" description="from which the next tier holds; 0 in the highest"/>
        <field name="volumeAssetId" id="9" type="int32" sinceVersion="11" description="0 where there are no tiers"/>
        <field name="tier" id="10" type="int32" sinceVersion="11" description="from 1; 0 below the first"/>
        <group name="rates" id="3" dimensionType="groupSizeEncoding" description="of each fee class from 0, in millionths">
            <field name="makerRate" id="4" type="int32"/>
            <field name="takerRate" id="5" type="int32"/>
            <field name="auctionRate" id="6" type="int32"/>
            <field name="makerRebateRate" id="11" type="int32" sinceVersion="11"/>
        </group>
    </sbe:message>

    <sbe:message name="CorporateActionReply" id="75" sinceVersion="7" description="The newest corporate action; all earlier ones have ended">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="actionId" id="2" type="int64" description="0 before the first, and all else is 0 then"/>
        <field name="cashAmount" id="3" type="int64" description="for one whole of the asset: the dividend, or the price of fractions"/>
        <field name="payerAccountId" id="4" type="int64"/>
        <field name="assetId" id="5" type="int32"/>
        <field name="cashAssetId" id="6" type="int32"/>
        <field name="newShares" id="7" type="int32" description="for oldShares; both are 1 unless it is a split"/>
        <field name="oldShares" id="8" type="int32"/>
        <field name="accountCount" id="9" type="int32" description="of the venue"/>
        <field name="paidMinor" id="10" type="int64" description="cash so far"/>
        <field name="lastAccountId" id="11" type="int32" description="how many accounts are done"/>
        <field name="holders" id="12" type="int32" description="whose balances it has changed so far"/>
        <field name="underWay" id="13" type="uint8"/>
        <field name="cashDecimals" id="14" type="uint8" description="0..12: cashAmount is divided by 10 to this power"/>
        <field name="actionType" id="15" type="CorporateActionType"/>
    </sbe:message>

    <sbe:message name="ActionLogReply" id="76" sinceVersion="9" description="One page of corporate actions">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="nextActionId" id="2" type="int64" description="ask again after this; 0 at the end"/>
        <group name="actions" id="3" dimensionType="groupSizeEncoding" description="by ascending id">
            <field name="actionId" id="4" type="int64"/>
            <field name="beginSeq" id="5" type="int64" description="of its CorporateActionBegan"/>
            <field name="endSeq" id="6" type="int64" description="of its CorporateActionEnded; 0 while it is under way"/>
            <field name="timeNs" id="7" type="int64" description="log time at which it began"/>
            <field name="cashAmount" id="8" type="int64" description="for one whole of the asset: the dividend, or the price of fractions"/>
            <field name="assetId" id="9" type="int32"/>
            <field name="cashAssetId" id="10" type="int32" description="0 for none"/>
            <field name="newShares" id="11" type="int32" description="for oldShares; both are 1 unless it is a split"/>
            <field name="oldShares" id="12" type="int32"/>
            <field name="cashDecimals" id="13" type="uint8" description="0..12: cashAmount is divided by 10 to this power"/>
            <field name="actionType" id="14" type="CorporateActionType"/>
            <field name="symbol" id="15" type="Symbol" description="of the asset until then"/>
            <field name="newSymbol" id="16" type="Symbol" description="of a SYMBOL_CHANGE; else empty"/>
        </group>
    </sbe:message>

    <sbe:message name="DayRollReply" id="73" sinceVersion="6" description="When the day ends for instruments without a calendar">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="secondOfDay" id="2" type="int32" description="local time; -1 for never"/>
        <field name="zone" id="3" type="Zone"/>
    </sbe:message>

    <sbe:message name="FeeTableReply" id="74" sinceVersion="6" description="One page of the rates that were set">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="feeAccountId" id="2" type="int64" description="0 for none"/>
        <field name="nextRow" id="3" type="int32" description="ask again from this; 0 at the end"/>
        <group name="rates" id="4" dimensionType="groupSizeEncoding" description="by ascending participant, -1 first, and class">
            <field name="participantId" id="5" type="int32"/>
            <field name="feeClass" id="6" type="int32"/>
            <field name="makerRate" id="7" type="int32"/>
            <field name="takerRate" id="8" type="int32"/>
            <field name="auctionRate" id="9" type="int32"/>
            <field name="makerRebateRate" id="10" type="int32" sinceVersion="11"/>
        </group>
    </sbe:message>

    <sbe:message name="EpochQuery" id="24" sinceVersion="5" description="Which venue this is, and where it was restored; answered by EpochReply">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
    </sbe:message>

    <sbe:message name="EpochReply" id="69" sinceVersion="5" description="The venue&apos;s id and its restores">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="venueId" id="2" type="int64"/>
        <group name="restores" id="3" dimensionType="groupSizeEncoding" description="oldest first">
            <field name="epoch" id="4" type="int32"/>
            <field name="afterSeq" id="5" type="int64" description="the last event of the epoch before"/>
        </group>
    </sbe:message>

    <sbe:message name="ShardMapQuery" id="32" sinceVersion="10" description="Answered by ShardMapReply">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="afterAssetId" id="2" type="int32" description="page cursor from the last reply; 0 first"/>
    </sbe:message>

    <sbe:message name="ShardStatusQuery" id="33" sinceVersion="10" description="Answered by ShardStatusReply; not for traders">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
    </sbe:message>

    <sbe:message name="CopyQuery" id="34" sinceVersion="10" description="Asks for changes of reference data; for operators; answered by CopyReply">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="cursor" id="2" type="int64" description="from 0 the count of changes that the target has; below 0 its place in the first filling"/>
        <field name="moveId" id="3" type="int64" description="0; or that of a move, to ask for the terms of its instruments"/>
        <field name="targetShardId" id="4" type="int32"/>
        <field name="waits" id="5" type="uint8" description="1 waits for news, or until it is asked again"/>
    </sbe:message>

    <sbe:message name="ApplyCopies" id="35" sinceVersion="10" description="Hands a CopyReply to its target; for operators; answered by ShardResult with the cursor reached">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="cursor" id="2" type="int64" description="that was asked for; nothing is done where the target has another"/>
        <field name="moveId" id="3" type="int64"/>
        <field name="sourceVenueId" id="4" type="int64"/>
        <field name="targetVenueId" id="5" type="int64"/>
        <field name="sourceShardId" id="6" type="int32"/>
        <field name="sourceEpoch" id="7" type="int32"/>
        <field name="digest" id="9" type="int64" description="of the CopyReply; the page is refused where the target has another at that cursor"/>
        <field name="targetEpoch" id="10" type="int32" description="as it was before the page was read"/>
        <data name="commands" id="8" type="varBytes"/>
    </sbe:message>

    <sbe:message name="AwaitCopies" id="36" sinceVersion="10" description="Answered by ShardResult with the count of changes, once the shard has so many or is asked again">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="count" id="2" type="int64"/>
    </sbe:message>

    <sbe:message name="ShardStep" id="37" sinceVersion="10" description="For operators; answered by ShardResult">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="value" id="2" type="int64" description="as the step says"/>
        <field name="shardId" id="3" type="int32"/>
        <field name="step" id="4" type="ShardStepType"/>
        <field name="copyCursor" id="5" type="int64" sinceVersion="18" description="of TELL_EXCESS: the changes that the shard had before it was asked; 0 if that is not known"/>
    </sbe:message>

    <sbe:message name="SendFunds" id="38" sinceVersion="10" description="Sends what is available to another shard; answered by FundsReply with the totals of that balance">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="amountMinor" id="3" type="int64" description="at most so much, unless it is automatic"/>
        <field name="assetId" id="4" type="int32"/>
        <field name="targetShardId" id="5" type="int32"/>
        <field name="automatic" id="6" type="uint8" description="1 sends at least half of what is available; but nothing from shard 0 for a trader with a connection that sees only this shard. From version 16 on, 2 leaves what stops need, and 3 sends nothing if that leaves too little; nextCursor of the reply is what stays"/>
    </sbe:message>

    <sbe:message name="AwaitFunds" id="39" sinceVersion="10" description="Answered by FundsReply with the totals of a balance, once it has received so much from a shard or is asked again">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="totalHigh" id="3" type="int64"/>
        <field name="totalLow" id="4" type="uint64"/>
        <field name="assetId" id="5" type="int32"/>
        <field name="sourceShardId" id="6" type="int32"/>
    </sbe:message>

    <sbe:message name="FundsQuery" id="40" sinceVersion="10" description="Asks for the totals with another shard; for operators and risk officers; answered by FundsReply">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="cursor" id="2" type="int64" description="a sendSeq, for the totals that were raised after it; or a row, from 0"/>
        <field name="shardId" id="3" type="int32" description="from version 16 on, -1 asks for the balances whose stops lack cash, with the lack as debtMinor"/>
        <field name="all" id="4" type="uint8" description="1 where the cursor is a row; from version 19 on, 2 asks only for rows with a debt"/>
        <field name="waits" id="5" type="uint8" description="1 waits for news, or until it is asked again"/>
    </sbe:message>

    <sbe:message name="ReceiveFunds" id="41" sinceVersion="10" description="Credits what the totals add to those received; for operators; answered by ShardResult with the sendSeq up to which all is credited">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="afterSeq" id="2" type="int64" description="the rows are all whose sendSeq is above this"/>
        <field name="upToSeq" id="3" type="int64" description="and not above this"/>
        <field name="sourceShardId" id="4" type="int32"/>
        <field name="sourceEpoch" id="5" type="int32"/>
        <field name="repeat" id="6" type="uint8" description="1 where the totals are what the source has received: what this shard has not sent of them is sent now"/>
        <group name="rows" id="7" dimensionType="groupSizeEncoding">
            <field name="accountId" id="8" type="int64"/>
            <field name="totalHigh" id="9" type="int64"/>
            <field name="totalLow" id="10" type="uint64"/>
            <field name="sendSeq" id="11" type="int64"/>
            <field name="assetId" id="12" type="int32"/>
        </group>
    </sbe:message>

    <sbe:message name="MergePoint" id="42" sinceVersion="10" description="Has shard 0 put a shard&apos;s events into the one sequence of the venue; for gateways and operators; answered by MergeReply">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="upToSeq" id="2" type="int64" description="the last event of a whole command; 0 only asks"/>
        <field name="keptSeq" id="3" type="int64" description="the last event that is left of knownEpoch"/>
        <field name="fromSeq" id="4" type="int64" description="the first of the shard&apos;s events whose place is wanted"/>
        <field name="shardId" id="5" type="int32"/>
        <field name="epoch" id="6" type="int32" description="of the shard"/>
        <field name="knownEpoch" id="7" type="int32" description="of the shard, as the last MergeReply gave it"/>
        <field name="keptEpoch" id="8" type="int32" description="the newest epoch up to knownEpoch that no restore has lost"/>
    </sbe:message>

    <sbe:message name="EventsRead" id="99" sinceVersion="17" description="Keeps a merge behind the gateways that read this shard&apos;s events; for gateways and operators; answered by ShardResult">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="readSeq" id="2" type="int64" description="the asker has read the events up to this one; 0 says nothing"/>
        <field name="awaitedSeq" id="3" type="int64" description="the answer waits until all readers have this event, or a second has passed; with -1, until a merge needs a later event of the asker, which it names"/>
    </sbe:message>

    <sbe:message name="TotalsQuery" id="43" sinceVersion="10" description="For operators and risk officers; answered by TotalsReply">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="afterAssetId" id="2" type="int32" description="page cursor from the last reply; 0 first"/>
    </sbe:message>

    <sbe:message name="RequestKeyQuery" id="44" sinceVersion="10" description="Answered by ShardResult: 1 where the shard knows the asker&apos;s request key, else 0">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="requestKey" id="2" type="int64"/>
    </sbe:message>

    <sbe:message name="ClOrdIdQuery" id="9" sinceVersion="17" description="Answered by ShardResult: 1 where the shard would refuse the asker&apos;s order as a duplicate, else 0">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="reusedOrderId" id="2" type="int64" description="as in NewOrderSingle"/>
        <data name="clOrdId" id="3" type="ClOrdId"/>
    </sbe:message>

    <sbe:message name="ShardMapReply" id="77" sinceVersion="10" description="The shards, and the assets that are or were at home on another than shard 0">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="nextAssetId" id="2" type="int32" description="0 behind the last page"/>
        <group name="homes" id="3" dimensionType="groupSizeEncoding">
            <field name="assetId" id="4" type="int32"/>
            <field name="shardId" id="5" type="int32"/>
            <field name="formerShards" id="6" type="int32" description="bit n is set where shard n was its home"/>
            <field name="namesakeShards" id="8" type="int32" sinceVersion="18" description="the same for the assets that had its symbol within a week"/>
        </group>
        <data name="text" id="7" type="varBytes" description="the map, as properties in UTF-8; only on the last page"/>
    </sbe:message>

    <sbe:message name="ShardStatusReply" id="78" sinceVersion="10" description="How far a shard is with the others">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="venueId" id="2" type="int64"/>
        <field name="eventSeq" id="3" type="int64"/>
        <field name="copyCursor" id="4" type="int64" description="changes of reference data that it has; below 0 while it is filled"/>
        <field name="moveId" id="5" type="int64" description="0 where no asset moves"/>
        <field name="termsCursor" id="6" type="int64" description="of the move, on its target"/>
        <field name="movingAssetId" id="7" type="int32"/>
        <field name="moveSourceId" id="8" type="int32"/>
        <field name="moveTargetId" id="9" type="int32"/>
        <field name="shardId" id="10" type="int32"/>
        <field name="epoch" id="11" type="int32"/>
        <field name="strayAssets" id="12" type="int32" description="assets of which it has balances that belong on another shard"/>
        <field name="restored" id="13" type="uint8" description="1 until it is reconciled"/>
        <field name="volumeRollNs" id="17" type="int64" sinceVersion="11" description="of its own volumes for the fee tiers; 0 for none"/>
        <group name="shards" id="14" dimensionType="groupSizeEncoding">
            <field name="sentSeq" id="15" type="int64" description="of the last funds sent to that shard"/>
            <field name="receivedSeq" id="16" type="int64" description="up to which all funds from it are credited"/>
            <field name="volumeRollNs" id="18" type="int64" sinceVersion="11" description="of that shard&apos;s volumes, once it has all of them"/>
            <field name="debtsVersion" id="19" type="int64" sinceVersion="14" description="of that shard&apos;s debts, once it has all of them; in its own row, of its own; -1 before behaviour 13"/>
        </group>
    </sbe:message>

    <sbe:message name="CopyReply" id="79" sinceVersion="10" description="Each command follows the cursor behind it, an int64, and its length, an int32, which may be 0">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="venueId" id="2" type="int64"/>
        <field name="epoch" id="3" type="int32"/>
        <field name="digest" id="5" type="int64" description="of all changes before the page; of a filling, of all that it includes"/>
        <data name="commands" id="4" type="varBytes"/>
    </sbe:message>

    <sbe:message name="ShardResult" id="80" sinceVersion="10" description="A number">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="value" id="2" type="int64"/>
        <field name="reason" id="3" type="RejectReason" description="why it is not further; else NONE"/>
    </sbe:message>

    <sbe:message name="FundsReply" id="81" sinceVersion="10" description="Totals of 128 bits that have gone between this shard and others">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="amountMinor" id="2" type="int64" description="that a SendFunds has sent"/>
        <field name="nextCursor" id="3" type="int64" description="of a FundsQuery"/>
        <field name="epoch" id="4" type="int32"/>
        <field name="more" id="5" type="uint8" description="1 where rows follow"/>
        <group name="rows" id="6" dimensionType="groupSizeEncoding">
            <field name="accountId" id="7" type="int64"/>
            <field name="sentHigh" id="8" type="int64"/>
            <field name="sentLow" id="9" type="uint64"/>
            <field name="receivedHigh" id="10" type="int64"/>
            <field name="receivedLow" id="11" type="uint64"/>
            <field name="sendSeq" id="12" type="int64"/>
            <field name="debtMinor" id="13" type="int64"/>
            <field name="assetId" id="14" type="int32"/>
            <field name="shardId" id="15" type="int32"/>
        </group>
    </sbe:message>

    <sbe:message name="MergeReply" id="82" sinceVersion="10" description="Where a shard&apos;s events are in the one sequence">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="mergedSeq" id="2" type="int64" description="the length of that sequence"/>
        <field name="upToSeq" id="3" type="int64" description="the last of the shard&apos;s events that the runs place"/>
        <field name="coveredSeq" id="4" type="int64" description="the last of them that has a place"/>
        <field name="mergedEpoch" id="5" type="int32"/>
        <field name="epoch" id="6" type="int32" description="of the shard"/>
        <group name="runs" id="7" dimensionType="groupSizeEncoding">
            <field name="firstSeq" id="8" type="int64" description="from this event of the shard until the next run"/>
            <field name="shift" id="9" type="int64" description="an event&apos;s place is its eventSeq plus this"/>
        </group>
    </sbe:message>

    <sbe:message name="TotalsReply" id="83" sinceVersion="10" description="The assets of which a shard has, or has had, balances">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="nextAssetId" id="2" type="int32" description="0 behind the last page"/>
        <group name="assets" id="3" dimensionType="groupSizeEncoding">
            <field name="balanceMinor" id="4" type="int64" description="of all accounts"/>
            <field name="netSentMinor" id="5" type="int64" description="sent less received"/>
            <field name="debtMinor" id="6" type="int64"/>
            <field name="assetId" id="7" type="int32"/>
        </group>
    </sbe:message>

    <sbe:message name="VolumeQuery" id="45" sinceVersion="11" description="Asks what participants have traded on this shard, for their tiers; for operators; answered by VolumeReply">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="fromParticipantId" id="2" type="int32" description="page cursor from the last reply; 0 first"/>
    </sbe:message>

    <sbe:message name="ReceiveVolumes" id="46" sinceVersion="11" description="Hands a VolumeReply to another shard; for operators; answered by ShardResult with the participant that the next page begins with, or -1 where it needs no more">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="rollNs" id="2" type="int64"/>
        <field name="sourceShardId" id="3" type="int32"/>
        <field name="assetId" id="4" type="int32"/>
        <field name="fromParticipantId" id="5" type="int32"/>
        <field name="nextParticipantId" id="6" type="int32"/>
        <group name="volumes" id="7" dimensionType="groupSizeEncoding">
            <field name="volumeMinor" id="8" type="int64"/>
        </group>
    </sbe:message>

    <sbe:message name="PaymentQuery" id="47" sinceVersion="11" description="Answered by PaymentReply; traders see their own, custodians those of their assets, operators and risk officers all">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="cursor" id="2" type="int64" description="from the last reply; 0 first"/>
        <field name="participantId" id="3" type="int32" description="with OF_TRADER"/>
        <field name="assetId" id="4" type="int32" description="0 for all, but not with BY_REFERENCE"/>
        <field name="view" id="5" type="PaymentView"/>
        <field name="kind" id="6" type="PaymentKind" description="the null value for both"/>
        <field name="reference" id="7" type="Reference" description="with BY_REFERENCE"/>
    </sbe:message>

    <sbe:message name="FundingTermsQuery" id="48" sinceVersion="11" description="Answered by FundingTermsReply, for everybody">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="afterAssetId" id="2" type="int32" description="page cursor; 0 first"/>
    </sbe:message>

    <sbe:message name="DestinationQuery" id="49" sinceVersion="11" description="One&apos;s own, or anybody&apos;s for operators and risk officers; answered by DestinationReply">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="participantId" id="2" type="int32"/>
    </sbe:message>

    <sbe:message name="FeeTierQuery" id="25" sinceVersion="11" description="Answered by FeeTierReply, for everybody">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
    </sbe:message>

    <sbe:message name="DebtQuery" id="26" sinceVersion="14" description="Asks what traders owe on this shard, and has what they have here pay it; for operators; answered by DebtReply">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="afterKey" id="2" type="int64" description="page cursor; 0 first"/>
    </sbe:message>

    <sbe:message name="ReceiveDebts" id="27" sinceVersion="14" description="Hands a DebtReply to another shard; for operators; answered by ShardResult with the afterKey of the page that it takes next">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="debtsVersion" id="2" type="int64"/>
        <field name="afterKey" id="3" type="int64"/>
        <field name="sourceShardId" id="4" type="int32"/>
        <field name="more" id="5" type="uint8"/>
        <field name="restored" id="6" type="uint8"/>
        <group name="debts" id="10" dimensionType="groupSizeEncoding" description="by ascending key">
            <field name="debtKey" id="11" type="int64" description="the trader&apos;s id in the upper half, and the asset&apos;s in the lower"/>
            <field name="wantedMinor" id="12" type="int64" description="what another shard is to send for it; may be 0"/>
        </group>
    </sbe:message>

    <sbe:message name="DebtReply" id="89" sinceVersion="14" description="One page of a shard&apos;s debts">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="debtsVersion" id="2" type="int64" description="grows with each change of them, and with each restore"/>
        <field name="more" id="3" type="uint8" description="1 where another page follows"/>
        <field name="restored" id="4" type="uint8" description="1 until the shard is reconciled, which may add debts"/>
        <group name="debts" id="10" dimensionType="groupSizeEncoding" description="by ascending key">
            <field name="debtKey" id="11" type="int64" description="the trader&apos;s id in the upper half, and the asset&apos;s in the lower"/>
            <field name="wantedMinor" id="12" type="int64" description="what another shard is to send for it; may be 0"/>
        </group>
    </sbe:message>

    <sbe:message name="VolumeReply" id="84" sinceVersion="11" description="One page of the volumes of 30 days, as of the shard&apos;s last roll">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="rollNs" id="2" type="int64" description="log time of that roll; 0 before the first"/>
        <field name="assetId" id="3" type="int32" description="in which they count"/>
        <field name="nextParticipantId" id="4" type="int32" description="ask again from this; -1 at the end"/>
        <group name="volumes" id="5" dimensionType="groupSizeEncoding" description="by ascending participant; the cursors count participants">
            <field name="volumeMinor" id="6" type="int64"/>
        </group>
    </sbe:message>

    <sbe:message name="PaymentReply" id="85" sinceVersion="11" description="One page of payments, which may be empty although more follow">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="nextCursor" id="2" type="int64" description="ask again with this; with CHANGED also later, for what has changed by then"/>
        <field name="more" id="3" type="uint8" description="1 where rows may follow now"/>
        <field name="forgottenChangeId" id="21" type="int64" sinceVersion="19" description="the list may lack finished payments whose newest change is not after this one; 0 where it lacks none"/>
        <field name="forgottenNs" id="22" type="int64" sinceVersion="19" description="the log time of that change"/>
        <group name="payments" id="4" dimensionType="groupSizeEncoding">
            <field name="paymentId" id="5" type="int64" description="never given again, also after a restore"/>
            <field name="changeId" id="6" type="int64" description="of its newest change; ascending over all payments and restores"/>
            <field name="createdNs" id="7" type="int64" description="log time"/>
            <field name="changedNs" id="8" type="int64" description="log time"/>
            <field name="accountId" id="9" type="int64"/>
            <field name="amountMinor" id="10" type="int64" description="&gt; 0, without the fee"/>
            <field name="feeMinor" id="11" type="int64" description="of a withdrawal, which is paid once it is completed"/>
            <field name="participantId" id="12" type="int32" description="whose account it is"/>
            <field name="assetId" id="13" type="int32"/>
            <field name="custodianId" id="14" type="int32" description="who has reported the deposit or taken the withdrawal; -1 before that"/>
            <field name="kind" id="15" type="PaymentKind"/>
            <field name="status" id="16" type="PaymentStatus"/>
            <field name="reference" id="17" type="Reference" description="the custodian&apos;s; may be empty"/>
            <field name="clientId" id="18" type="ClientId" description="of a withdrawal"/>
            <field name="address" id="19" type="Address" description="of a withdrawal"/>
            <field name="tag" id="20" type="AddressTag"/>
        </group>
    </sbe:message>

    <sbe:message name="FundingTermsReply" id="86" sinceVersion="11" description="One page of the assets that have funding terms">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="nextAssetId" id="2" type="int32" description="ask again after this; 0 at the end"/>
        <group name="terms" id="3" dimensionType="groupSizeEncoding" description="by ascending asset; those who are no staff see a custodian&apos;s limit only where it is their own, and else -1">
            <field name="minimumMinor" id="4" type="int64" description="of a withdrawal"/>
            <field name="feeMinor" id="5" type="int64" description="of each withdrawal, which the trader pays on top"/>
            <field name="dayLimitMinor" id="6" type="int64" description="of a trader&apos;s withdrawals in a day of UTC; -1 for none"/>
            <field name="approvalAboveMinor" id="7" type="int64" description="a withdrawal needs approval where the trader&apos;s of that day exceed this with it; -1 for never"/>
            <field name="destinationWaitNs" id="8" type="int64" description="from the registration of a destination to its first withdrawal"/>
            <field name="custodianDayLimitMinor" id="9" type="int64" description="of what the custodian credits in a day of UTC, and again of what it takes and reverses; -1 for none"/>
            <field name="assetId" id="10" type="int32"/>
            <field name="custodianId" id="11" type="int32" description="the participant; -1 for none, which stops new withdrawals"/>
            <field name="unreconciledEpoch" id="12" type="int32" description="where withdrawals wait after a restore, the epoch for EndReconciliation; else 0"/>
            <field name="withdrawnTodayMinor" id="13" type="int64" description="by the asker, or taken and reversed by it as the custodian"/>
            <field name="creditedTodayMinor" id="14" type="int64" description="by the asker as the custodian"/>
            <field name="assetVersion" id="15" type="int32" sinceVersion="13" description="1, plus the corporate actions that there were under the asset&apos;s symbol"/>
            <field name="awaitsStaff" id="16" type="uint8" sinceVersion="13" description="1 while withdrawals wait for staff after a restore"/>
            <field name="awaitsCustodian" id="17" type="uint8" sinceVersion="13" description="1 while they wait for a custodian"/>
            <field name="askerIsDue" id="18" type="uint8" sinceVersion="13" description="1 where the asker is or was the custodian, and has not reconciled since the restore"/>
            <field name="unheardCustodianId" id="19" type="int32" sinceVersion="14" description="for staff: a custodian of whose list the venue may lack a part, so that withdrawals wait; else 0"/>
        </group>
    </sbe:message>

    <sbe:message name="DestinationReply" id="87" sinceVersion="11" description="A participant&apos;s destinations">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <group name="destinations" id="2" dimensionType="groupSizeEncoding" description="oldest first">
            <field name="registeredNs" id="3" type="int64" description="log time"/>
            <field name="usableNs" id="4" type="int64" description="log time from which the asset&apos;s waiting time is over"/>
            <field name="assetId" id="5" type="int32"/>
            <field name="address" id="6" type="Address"/>
            <field name="tag" id="7" type="AddressTag"/>
        </group>
    </sbe:message>

    <sbe:message name="FeeTierReply" id="88" sinceVersion="11" description="The tiers, as SetFeeTiers gave them">
        <field name="correlationId" id="1" type="int64" description="the asker&apos;s, given back in each reply"/>
        <field name="assetId" id="2" type="int32" description="in which volumes count; 0 for no tiers"/>
        <group name="rates" id="3" dimensionType="groupSizeEncoding">
            <field name="volumeMinor" id="4" type="int64" description="from which the tier holds, &gt; 0"/>
            <field name="feeClass" id="5" type="int32"/>
            <field name="makerRate" id="6" type="int32"/>
            <field name="takerRate" id="7" type="int32"/>
            <field name="auctionRate" id="8" type="int32"/>
            <field name="makerRebateRate" id="9" type="int32"/>
        </group>
    </sbe:message>
</sbe:messageSchema>
