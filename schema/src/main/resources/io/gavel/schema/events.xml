<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
 Events: every effect of a command, in one order, numbered by eventSeq. Ids below 50 are public (a gateway may show
 them to anyone), from 50 on private.

 A message of the event stream is a batch: one or more whole events of one entry of the log back to back, each behind
 its messageHeader. An event is as long as its blockLength says, but for ExecutionReport, which has its two client order
 ids behind that, and OrderOrigin, which has its route there. The batch ends with the byte 0xE7, so that no message ends in zeros (a recording's torn tail is told
 apart by that).

 Nodes record a batch packed where that is shorter. A packed batch ends with 0xE8. Each of its
 events begins with a uint16: its length in bytes, plus 0x8000 for an ExecutionReport. The event is padded with zeros to
 pairs of 64-bit words. Each pair is one byte with two sizes from 0 to 8, the first in the low four bits, and then so
 many low bytes of each word XOR its prediction. All is little endian.

 Words 0 to 23 have predictions, one set for ExecutionReports and one for all other events. At the start of a batch
 they are 0, but word 0 is 0x0001000200320091 for reports and 0x000100020002002D for others. Each word becomes its own
 next prediction. After an event both sets take its eventSeq plus 1 as word 1, and its timeNs as word 2. After a report
 the other set takes its words 7, 9 and 14 (order, price, open quantity) as words 3, 4 and 5.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   xmlns:xi="http://www.w3.org/2001/XInclude"
                   package="io.gavel.schema"
                   id="2"
                   version="24"
                   semanticVersion="1.0"
                   description="The event stream"
                   byteOrder="littleEndian">
    <xi:include href="types.xml"/>

    <sbe:message name="InstrumentAdded" id="1" description="Public">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="tickSize" id="3" type="int64" description="price step: 1/10^12 of the quote asset for one of the base asset"/>
        <field name="lotSize" id="4" type="int64" description="in minor units of the base asset"/>
        <field name="instrumentId" id="5" type="int32"/>
        <field name="baseAssetId" id="6" type="int32"/>
        <field name="quoteAssetId" id="7" type="int32"/>
        <field name="symbol" id="8" type="Symbol"/>
        <field name="elsewhere" id="9" type="uint8" sinceVersion="10" description="1 where another shard lists it: here it only takes its id, and the same command delists it"/>
        <field name="ownShardId" id="10" type="uint8" sinceVersion="10" description="of the cluster that emits this; 0 without shards"/>
    </sbe:message>

    <sbe:message name="OrderAdded" id="2" description="Public: an order rests at the tail of its level">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="orderId" id="3" type="int64"/>
        <field name="priceTicks" id="4" type="int64"/>
        <field name="quantityLots" id="5" type="int64"/>
        <field name="instrumentId" id="6" type="int32"/>
        <field name="side" id="7" type="Side"/>
    </sbe:message>

    <sbe:message name="OrderExecuted" id="3" description="Public: a trade; the resting order is gone where leavesQtyLots is 0">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="orderId" id="3" type="int64" description="the resting order"/>
        <field name="matchId" id="4" type="int64" description="contiguous from 1 over the venue"/>
        <field name="priceTicks" id="5" type="int64"/>
        <field name="lastQtyLots" id="6" type="int64"/>
        <field name="leavesQtyLots" id="7" type="int64"/>
        <field name="instrumentId" id="8" type="int32"/>
        <field name="aggressorSide" id="9" type="Side"/>
    </sbe:message>

    <sbe:message name="OrderReduced" id="4" description="Public: open quantity fell, place in the queue kept">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="orderId" id="3" type="int64"/>
        <field name="canceledLots" id="4" type="int64"/>
        <field name="leavesQtyLots" id="5" type="int64"/>
        <field name="instrumentId" id="6" type="int32"/>
    </sbe:message>

    <sbe:message name="OrderDeleted" id="5" description="Public: the rest of the order left the book; an OrderAdded of the same id follows where it was replaced">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="orderId" id="3" type="int64"/>
        <field name="canceledLots" id="4" type="int64"/>
        <field name="instrumentId" id="5" type="int32"/>
    </sbe:message>

    <sbe:message name="TradingPhaseChanged" id="6" description="Public: an instrument is in another phase">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="untilNs" id="3" type="int64" description="log time at which a timer ends it; 0 where none does"/>
        <field name="instrumentId" id="4" type="int32"/>
        <field name="phase" id="5" type="TradingPhase"/>
        <field name="reason" id="6" type="PhaseReason"/>
    </sbe:message>

    <sbe:message name="AuctionIndicative" id="7" description="Public: what an auction would trade now, told about once a second where it changed">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="priceTicks" id="3" type="int64" description="0 where nothing would trade"/>
        <field name="volumeLots" id="4" type="int64"/>
        <field name="surplusLots" id="5" type="int64" description="left over at the price"/>
        <field name="instrumentId" id="6" type="int32"/>
        <field name="surplusSide" id="7" type="Side" description="the null value where there is no surplus"/>
    </sbe:message>

    <sbe:message name="AuctionUncrossed" id="8" description="Public: an auction is over; its trades, AuctionExecuted, come before it">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="priceTicks" id="3" type="int64" description="0 where nothing traded"/>
        <field name="volumeLots" id="4" type="int64"/>
        <field name="surplusLots" id="5" type="int64" description="left over at the price"/>
        <field name="instrumentId" id="6" type="int32"/>
        <field name="surplusSide" id="7" type="Side" description="the null value where there is no surplus"/>
        <field name="phase" id="8" type="TradingPhase" description="that ended"/>
    </sbe:message>

    <sbe:message name="AuctionExecuted" id="9" description="Public: two orders of the book traded in an auction; each is gone where it leaves 0">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="matchId" id="3" type="int64" description="contiguous from 1 over the venue"/>
        <field name="buyOrderId" id="4" type="int64"/>
        <field name="sellOrderId" id="5" type="int64"/>
        <field name="priceTicks" id="6" type="int64"/>
        <field name="lastQtyLots" id="7" type="int64"/>
        <field name="buyLeavesQtyLots" id="8" type="int64" description="shown afterwards"/>
        <field name="sellLeavesQtyLots" id="9" type="int64" description="shown afterwards"/>
        <field name="instrumentId" id="10" type="int32"/>
    </sbe:message>

    <sbe:message name="TradeBusted" id="10" description="Public: a trade is void">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="matchId" id="3" type="int64"/>
        <field name="priceTicks" id="4" type="int64"/>
        <field name="quantityLots" id="5" type="int64"/>
        <field name="instrumentId" id="6" type="int32"/>
    </sbe:message>

    <sbe:message name="TradeCorrected" id="11" description="Public: a trade has another price or quantity">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="matchId" id="3" type="int64"/>
        <field name="oldPriceTicks" id="4" type="int64"/>
        <field name="oldQuantityLots" id="5" type="int64"/>
        <field name="priceTicks" id="6" type="int64"/>
        <field name="quantityLots" id="7" type="int64"/>
        <field name="instrumentId" id="8" type="int32"/>
    </sbe:message>

    <sbe:message name="DayStatistics" id="12" description="Public: figures of an instrument&apos;s trading day so far: after each auction, at the close, and after a bust or correction">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="openTicks" id="3" type="int64" description="first trade; 0 before it"/>
        <field name="highTicks" id="4" type="int64"/>
        <field name="lowTicks" id="5" type="int64"/>
        <field name="closeTicks" id="6" type="int64" description="last trade"/>
        <field name="volumeLots" id="7" type="int64"/>
        <field name="vwapTenThousandths" id="8" type="int64" description="volume weighted average price, in 1/10,000 of a tick, rounded down"/>
        <field name="tradeCount" id="9" type="int64"/>
        <field name="instrumentId" id="10" type="int32"/>
        <field name="tradingDate" id="11" type="int32" description="days since 1970-01-01; 0 without a calendar"/>
        <field name="isFinal" id="12" type="uint8" description="1 where the day is over"/>
    </sbe:message>

    <sbe:message name="CollarSet" id="13" description="Public">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="referencePriceTicks" id="3" type="int64" description="0 for none"/>
        <field name="pauseNs" id="4" type="int64"/>
        <field name="instrumentId" id="5" type="int32"/>
        <field name="staticBandBps" id="6" type="int32" description="0 for none"/>
        <field name="dynamicBandBps" id="7" type="int32" description="0 for none"/>
    </sbe:message>

    <sbe:message name="InstrumentSet" id="14" description="Public">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="instrumentId" id="3" type="int32"/>
        <field name="groupId" id="4" type="int32"/>
        <field name="feeClass" id="5" type="int32"/>
    </sbe:message>

    <sbe:message name="AssetAdded" id="15" description="Public">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="assetId" id="3" type="int32"/>
        <field name="decimals" id="4" type="uint8"/>
        <field name="symbol" id="5" type="Symbol"/>
    </sbe:message>

    <sbe:message name="InstrumentDelisted" id="16" sinceVersion="6" description="Public: it takes no more orders, and those that it has are cancelled next. A later InstrumentAdded may take its symbol">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="instrumentId" id="3" type="int32"/>
        <field name="successorId" id="4" type="int32" description="the instrument that the same command adds with another tick or lot; else 0"/>
        <field name="tickSize" id="5" type="int64" description="of the successor; else 0"/>
        <field name="lotSize" id="6" type="int64" description="of the successor; else 0"/>
    </sbe:message>

    <sbe:message name="CorporateActionBegan" id="17" sinceVersion="7" description="Public: the asset is neither traded nor moved until CorporateActionEnded">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="actionId" id="3" type="int64" description="rises by one, and by more after a restore"/>
        <field name="cashAmount" id="4" type="int64" description="for one whole of the asset: the dividend, or the price of fractions"/>
        <field name="assetId" id="5" type="int32"/>
        <field name="cashAssetId" id="6" type="int32" description="0 for none"/>
        <field name="newShares" id="7" type="int32" description="for oldShares; both are 1 unless it is a split"/>
        <field name="oldShares" id="8" type="int32"/>
        <field name="cashDecimals" id="9" type="uint8" description="0..12: cashAmount is divided by 10 to this power"/>
        <field name="actionType" id="10" type="CorporateActionType"/>
        <field name="symbol" id="11" type="Symbol" description="of the asset until now"/>
        <field name="newSymbol" id="12" type="Symbol" description="of a SYMBOL_CHANGE; else empty"/>
    </sbe:message>

    <sbe:message name="CorporateActionEnded" id="18" sinceVersion="7" description="Public: every holder has got what is his">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="actionId" id="3" type="int64" description="rises by one, and by more after a restore"/>
        <field name="assetId" id="4" type="int32"/>
    </sbe:message>

    <sbe:message name="AssetRenamed" id="19" sinceVersion="7" description="Public: it comes behind the InstrumentRenamed of its instruments">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="assetId" id="3" type="int32"/>
        <field name="symbol" id="4" type="Symbol"/>
    </sbe:message>

    <sbe:message name="InstrumentRenamed" id="20" sinceVersion="7" description="Public: one for each instrument that has had the old symbol, oldest first">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="instrumentId" id="3" type="int32"/>
        <field name="symbol" id="4" type="Symbol"/>
    </sbe:message>

    <sbe:message name="InstrumentAdjusted" id="21" sinceVersion="7" description="Public: a split or a dividend has moved the last price; CollarSet follows">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="lastPriceTicks" id="3" type="int64" description="0 before the first trade"/>
        <field name="instrumentId" id="4" type="int32"/>
        <field name="newShares" id="5" type="int32" description="for oldShares; both are 1 unless it is a split"/>
        <field name="oldShares" id="6" type="int32"/>
    </sbe:message>

    <sbe:message name="OutsideIdSet" id="22" sinceVersion="9" description="Public: the id by which an asset is known elsewhere">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="assetId" id="3" type="int32"/>
        <field name="outsideId" id="4" type="OutsideId" description="empty where it has none any more"/>
    </sbe:message>

    <sbe:message name="ExecutionReport" id="50" description="Private to the order&apos;s owner; sent to the connection that entered the order; its execId is the eventSeq">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="reportSeq" id="3" type="int64" description="contiguous per connection, from 1; 0 where the order has no connection"/>
        <field name="clientSeq" id="4" type="int64" description="the command that this answers; 0 where it answers none"/>
        <field name="participantId" id="5" type="int32"/>
        <field name="connectionId" id="6" type="int32"/>
        <field name="accountId" id="7" type="int64"/>
        <field name="orderId" id="8" type="int64" description="0 where rejected"/>
        <field name="matchId" id="11" type="int64" description="0 unless TRADE"/>
        <field name="priceTicks" id="12" type="int64" description="limit; 0 for market"/>
        <field name="orderQtyLots" id="13" type="int64"/>
        <field name="lastPxTicks" id="14" type="int64"/>
        <field name="lastQtyLots" id="15" type="int64" description="traded, or taken out where CANCELED or EXPIRED"/>
        <field name="cumQtyLots" id="16" type="int64"/>
        <field name="leavesQtyLots" id="17" type="int64"/>
        <field name="instrumentId" id="18" type="int32"/>
        <field name="rejectReason" id="19" type="RejectReason"/>
        <field name="execType" id="20" type="ExecType"/>
        <field name="ordStatus" id="21" type="OrdStatus"/>
        <field name="side" id="22" type="Side"/>
        <field name="ordType" id="23" type="OrdType"/>
        <field name="timeInForce" id="24" type="TimeInForce"/>
        <field name="cancelReason" id="25" type="CancelReason"/>
        <field name="feeMinor" id="26" type="int64" description="of the quote asset that this execution cost; 0 where there is none, and from version 11 on below 0 for a rebate"/>
        <field name="stopPriceTicks" id="27" type="int64" description="of a stop order; else 0"/>
        <field name="liquidity" id="28" type="Liquidity"/>
        <field name="senderId" id="29" type="int32" description="whose connection it is: participantId, or the gateway that entered the order or sent the command"/>
        <field name="epoch" id="30" type="int32" sinceVersion="5" description="the execId is eventSeq + 10,000,000 x epoch"/>
        <field name="clientCode" id="31" type="uint32" sinceVersion="21" description="the first of the four fields of the parties, as in order-entry.xml; blockLength ends before them where there are none"/>
        <field name="decisionMakerCode" id="32" type="uint32" sinceVersion="21"/>
        <field name="executorCode" id="33" type="uint32" sinceVersion="21"/>
        <field name="partyMarks" id="34" type="uint32" sinceVersion="21"/>
        <data name="clOrdId" id="9" type="ClOrdId"/>
        <data name="origClOrdId" id="10" type="ClOrdId" description="before a replace; else none"/>
    </sbe:message>

    <sbe:message name="AdminReport" id="51" description="Private to the operator: the answer to an admin command">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="reportSeq" id="3" type="int64" description="contiguous per connection, from 1; 0 where the order has no connection"/>
        <field name="clientSeq" id="4" type="int64" description="the command that this answers; 0 where it answers none"/>
        <field name="participantId" id="5" type="int32"/>
        <field name="connectionId" id="6" type="int32"/>
        <field name="resultId" id="7" type="int64" description="id that was made, or the balance after"/>
        <field name="senderId" id="11" type="int32" description="whose connection it is: participantId, or the gateway that sent the command for it"/>
        <field name="commandTemplateId" id="8" type="uint16" description="of the admin schema"/>
        <field name="rejectReason" id="9" type="RejectReason" description="NONE where it was done"/>
        <field name="why" id="10" type="Why" description="as the operator gave it"/>
        <field name="venueId" id="12" type="int64" sinceVersion="5" description="by which a reader of the events knows the venue"/>
        <field name="epoch" id="13" type="int32" sinceVersion="5" description="begun by the newest restore; 0 before the first"/>
    </sbe:message>

    <sbe:message name="ParticipantAdded" id="52" description="Private">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="participantId" id="3" type="int32"/>
        <field name="role" id="4" type="Role"/>
        <field name="name" id="5" type="Name"/>
        <field name="exactRole" id="6" type="Role" sinceVersion="11" description="role is MARKET_DATA_READER where this is newer than version 10, as older decoders fail on an unknown value"/>
    </sbe:message>

    <sbe:message name="AccountAdded" id="53" description="Private">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="accountId" id="3" type="int64"/>
        <field name="participantId" id="4" type="int32"/>
    </sbe:message>

    <sbe:message name="BalanceAdjusted" id="54" description="Private: a deposit (above 0) or a withdrawal">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="accountId" id="3" type="int64"/>
        <field name="deltaMinor" id="4" type="int64"/>
        <field name="balanceMinor" id="5" type="int64" description="after"/>
        <field name="assetId" id="6" type="int32"/>
        <field name="placedPaymentId" id="7" type="int64" sinceVersion="14" description="the payment that this carries across splits, or takes out of a wrong asset; else 0"/>
    </sbe:message>

    <sbe:message name="StateHashed" id="56" description="Private: the hash of the whole state before this command, equal on every node">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="stateHash" id="3" type="uint64"/>
        <field name="businessHash" id="4" type="uint64" description="without clock, counters, sessions and what was answered: the same while nothing is traded"/>
    </sbe:message>

    <sbe:message name="CommandReport" id="57" description="Private: the answer to an order entry command that is no order">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="reportSeq" id="3" type="int64" description="contiguous per connection, from 1"/>
        <field name="clientSeq" id="4" type="int64" description="the command that this answers"/>
        <field name="participantId" id="5" type="int32"/>
        <field name="connectionId" id="6" type="int32"/>
        <field name="resultId" id="7" type="int64"/>
        <field name="senderId" id="10" type="int32" description="whose connection it is: participantId, or the gateway that sent the command for it"/>
        <field name="commandTemplateId" id="8" type="uint16" description="of the order entry schema"/>
        <field name="rejectReason" id="9" type="RejectReason" description="NONE where it was done"/>
    </sbe:message>

    <sbe:message name="AccountStatusChanged" id="58" description="Private">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="accountId" id="3" type="int64"/>
        <field name="participantId" id="4" type="int32"/>
        <field name="status" id="5" type="AccountStatus"/>
    </sbe:message>

    <sbe:message name="LimitSet" id="59" description="Private">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="value" id="3" type="int64" description="-1 where it was taken away"/>
        <field name="ownerId" id="4" type="int64"/>
        <field name="instrumentId" id="5" type="int32"/>
        <field name="burst" id="6" type="int32"/>
        <field name="scope" id="7" type="Scope"/>
        <field name="limitType" id="8" type="LimitType"/>
        <field name="assetId" id="9" type="int32" sinceVersion="24" description="of a notional for each instrument of this quote asset; else 0"/>
    </sbe:message>
    <sbe:message name="WorthLimitSet" id="112" sinceVersion="21" description="Private">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="valueMinor" id="3" type="int64" description="the limit; -1 for none"/>
        <field name="ownerId" id="4" type="int64" description="account or participant"/>
        <field name="assetId" id="5" type="int32" description="the quote asset"/>
        <field name="scope" id="6" type="Scope" description="ACCOUNT or PARTICIPANT"/>
        <field name="worthType" id="7" type="WorthType"/>
    </sbe:message>
    <sbe:message name="WorthLimitNear" id="113" sinceVersion="21" description="Private: 80 % of a limit are used, or of a shard&apos;s share of it; told once a day">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="valueMinor" id="3" type="int64" description="the whole limit"/>
        <field name="shareMinor" id="4" type="int64" description="this shard&apos;s share; the whole limit without shards"/>
        <field name="usedMinor" id="5" type="int64" description="of the share"/>
        <field name="ownerId" id="6" type="int64" description="account or participant"/>
        <field name="participantId" id="7" type="int32" description="the owner, or the participant of the account"/>
        <field name="shardId" id="8" type="int32"/>
        <field name="assetId" id="9" type="int32" description="the quote asset"/>
        <field name="scope" id="10" type="Scope" description="ACCOUNT or PARTICIPANT"/>
        <field name="worthType" id="11" type="WorthType"/>
        <field name="decimals" id="12" type="uint8" description="of the asset"/>
        <field name="symbol" id="13" type="Symbol" description="of the asset"/>
    </sbe:message>

    <sbe:message name="OrderRefused" id="114" sinceVersion="23" description="Private: a gateway has refused an order without sending it">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="participantId" id="3" type="int32" description="whose order it was"/>
        <field name="senderId" id="4" type="int32" description="the gateway"/>
        <field name="side" id="5" type="Side" description="the null value where it is not known"/>
        <field name="clOrdId" id="6" type="LongText" description="this and the next three as the order had them; empty for none"/>
        <field name="symbol" id="7" type="ShortText"/>
        <field name="price" id="8" type="ShortText"/>
        <field name="quantity" id="9" type="ShortText"/>
        <field name="reason" id="10" type="LongText" description="what its sender was told"/>
    </sbe:message>

    <sbe:message name="OrderOrigin" id="116" sinceVersion="24" description="Private: the FIX session of a new order, or of a replace that has a route. It belongs to the next ExecutionReport, and only OrderTerms comes between them">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="participantId" id="3" type="int32"/>
        <field name="sessionKey" id="4" type="int64" description="a hash of the CompID"/>
        <data name="route" id="5" type="FixRoute" description="the header fields that address its reports; empty for none"/>
    </sbe:message>

    <sbe:message name="FixSessionChanged" id="117" sinceVersion="24" description="Private: a FIX session was defined, removed or taken by a gateway. If it has gone to another participant, each of the two gets one">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="participantId" id="3" type="int32"/>
        <field name="sessionKey" id="4" type="int64" description="a hash of the CompID"/>
        <field name="compId" id="5" type="Name"/>
    </sbe:message>

    <sbe:message name="CommandsThrottled" id="115" sinceVersion="24" description="Private: commands were refused as THROTTLED, and the venue keeps only their count">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="participantId" id="3" type="int32" description="whose commands they were"/>
        <field name="senderId" id="4" type="int32" description="the participant, or a gateway"/>
        <field name="connectionId" id="5" type="int32" description="the sender&apos;s"/>
        <field name="count" id="6" type="int32" description="each has used up a clientSeq of the connection"/>
    </sbe:message>

    <sbe:message name="KillSwitchSet" id="60" description="Private">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="ownerId" id="3" type="int64"/>
        <field name="scope" id="4" type="Scope"/>
        <field name="engaged" id="5" type="uint8" description="0 where it was released"/>
    </sbe:message>

    <sbe:message name="FeesSet" id="61" description="Private">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="participantId" id="3" type="int32"/>
        <field name="feeClass" id="4" type="int32"/>
        <field name="makerRate" id="5" type="int32" description="from version 13, -1 in all three rates removes a participant&apos;s own"/>
        <field name="takerRate" id="6" type="int32"/>
        <field name="auctionRate" id="7" type="int32"/>
        <field name="makerRebateRate" id="8" type="int32" sinceVersion="11"/>
    </sbe:message>

    <sbe:message name="FeeAccountSet" id="62" description="Private">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="accountId" id="3" type="int64"/>
    </sbe:message>

    <sbe:message name="Transferred" id="63" description="Private">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="fromAccountId" id="3" type="int64"/>
        <field name="toAccountId" id="4" type="int64"/>
        <field name="amountMinor" id="5" type="int64"/>
        <field name="fromBalanceMinor" id="6" type="int64" description="after"/>
        <field name="toBalanceMinor" id="7" type="int64" description="after"/>
        <field name="assetId" id="8" type="int32"/>
        <field name="actionId" id="9" type="int64" sinceVersion="14" description="the dividend or split whose cash this pays for a payment from before it; negated where it takes that back; else 0"/>
        <field name="actionAssetId" id="10" type="int32" sinceVersion="14" description="whose action it is; else 0"/>
        <field name="oldShares" id="11" type="int32" sinceVersion="14" description="of that split; else 0"/>
        <field name="fractionParts" id="12" type="int64" sinceVersion="14" description="the fraction that the cash is for, of which oldShares make a minor unit; below 0 where it is taken back"/>
    </sbe:message>

    <sbe:message name="TradeReversed" id="65" description="Private: what a bust or correction moved; above 0 from the seller to the buyer">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="matchId" id="3" type="int64"/>
        <field name="buyAccountId" id="4" type="int64"/>
        <field name="sellAccountId" id="5" type="int64"/>
        <field name="buyerMinor" id="6" type="int64" description="of the quote asset that the buyer got, fees included"/>
        <field name="sellerMinor" id="7" type="int64" description="of the quote asset that the seller got, fees included"/>
        <field name="quantityLots" id="8" type="int64" description="of the base asset that went back to the seller"/>
        <field name="instrumentId" id="9" type="int32"/>
    </sbe:message>

    <sbe:message name="CalendarSet" id="66" description="Private">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="groupId" id="3" type="int32"/>
        <field name="zone" id="4" type="Zone"/>
    </sbe:message>

    <sbe:message name="DayRollSet" id="85" sinceVersion="6" description="Private">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="secondOfDay" id="3" type="int32" description="local time; -1 for never"/>
        <field name="zone" id="4" type="Zone"/>
    </sbe:message>

    <sbe:message name="DayRolled" id="86" sinceVersion="6" description="Private: the day of the instruments without a calendar ends">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="nextRollNs" id="3" type="int64" description="log time"/>
    </sbe:message>

    <sbe:message name="Entitlement" id="87" sinceVersion="7" description="Private: what a corporate action did to one account">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="accountId" id="3" type="int64"/>
        <field name="heldMinor" id="4" type="int64" description="its balance of the asset before"/>
        <field name="deltaMinor" id="5" type="int64" description="of the asset; 0 for a dividend"/>
        <field name="cashMinor" id="6" type="int64" description="the dividend, or cash for the fraction; &gt;= 0"/>
        <field name="payerAccountId" id="7" type="int64" description="pays that cash, and is never the account itself; 0 without cash"/>
        <field name="assetId" id="8" type="int32"/>
        <field name="cashAssetId" id="9" type="int32" description="may be 0 without cash"/>
        <field name="newShares" id="10" type="int32" description="for oldShares; both are 1 unless it is a split"/>
        <field name="oldShares" id="11" type="int32"/>
        <field name="actionType" id="12" type="CorporateActionType"/>
        <field name="actionId" id="13" type="int64" description="rises by one, and by more after a restore"/>
        <field name="cashBalanceMinor" id="14" type="int64" description="the account&apos;s afterwards; 0 without cash"/>
        <field name="payerBalanceMinor" id="15" type="int64" description="afterwards; 0 without cash"/>
    </sbe:message>

    <sbe:message name="CorporateActionPaid" id="88" sinceVersion="7" description="Private: the sum of an action&apos;s Entitlements, before CorporateActionEnded and where it is above 0. It moves nothing">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="actionId" id="3" type="int64"/>
        <field name="payerAccountId" id="4" type="int64"/>
        <field name="paidMinor" id="5" type="int64"/>
        <field name="balanceMinor" id="6" type="int64" description="the payer&apos;s now"/>
        <field name="cashAssetId" id="7" type="int32"/>
        <field name="actionType" id="8" type="CorporateActionType"/>
    </sbe:message>

    <sbe:message name="ConnectionTimerSet" id="67" description="Private: cancel on disconnect, or the dead man&apos;s timer">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="durationNs" id="3" type="int64" description="0 for never"/>
        <field name="participantId" id="4" type="int32"/>
        <field name="connectionId" id="5" type="int32" description="-1 for the timer that gateways set for a trader"/>
        <field name="deadMan" id="6" type="uint8" description="1 for the dead man&apos;s timer"/>
    </sbe:message>

    <sbe:message name="ConnectionTimedOut" id="68" description="Private: the orders of a connection are cancelled">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="participantId" id="3" type="int32"/>
        <field name="connectionId" id="4" type="int32" description="-1 for all orders of a trader"/>
        <field name="deadMan" id="5" type="uint8" description="1 for the dead man&apos;s timer, 0 for cancel on disconnect"/>
    </sbe:message>

    <sbe:message name="BehaviourActivated" id="69" description="Private: the state machine follows new rules from here on">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="behaviourVersion" id="3" type="int32"/>
    </sbe:message>

    <sbe:message name="ApiKeyAdded" id="70" description="Private">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="participantId" id="3" type="int32" description="whose key it is"/>
        <field name="keyId" id="4" type="Name"/>
    </sbe:message>

    <sbe:message name="ApiKeyRevoked" id="71" description="Private">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="participantId" id="3" type="int32" description="whose key it is"/>
        <field name="keyId" id="4" type="Name"/>
    </sbe:message>

    <sbe:message name="OrderTerms" id="72" description="Private: what an ExecutionReport has no field for, 0 where it is not set. It comes directly before the report NEW or REPLACED of an order that has any">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="orderId" id="3" type="int64"/>
        <field name="parentOrderId" id="4" type="int64" description="of the exit of a bracket: its entry"/>
        <field name="amountMinor" id="5" type="int64"/>
        <field name="stopLimitTicks" id="6" type="int64" description="until the order is triggered"/>
        <field name="trailTicks" id="7" type="int64" description="until the order is triggered"/>
        <field name="displayQtyLots" id="8" type="int64"/>
        <field name="minQtyLots" id="9" type="int64"/>
        <field name="expireTimeNs" id="10" type="int64"/>
        <field name="takeProfitTicks" id="11" type="int64"/>
        <field name="stopLossTicks" id="12" type="int64"/>
        <field name="stopLossLimitTicks" id="13" type="int64"/>
        <field name="trailBps" id="14" type="int32" description="until the order is triggered"/>
        <field name="postOnly" id="15" type="PostOnly"/>
    </sbe:message>

    <sbe:message name="StrictSet" id="73" sinceVersion="3" description="Private">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="strict" id="3" type="uint8" description="1 where callers that do not prove who they are get refused"/>
    </sbe:message>

    <sbe:message name="CapacitySet" id="80" sinceVersion="6" description="Private">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="capacityBytes" id="3" type="int64"/>
    </sbe:message>

    <sbe:message name="PasswordSet" id="74" sinceVersion="3" description="Private">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="participantId" id="3" type="int32"/>
    </sbe:message>

    <sbe:message name="LogonSet" id="102" sinceVersion="21" description="Private: how a participant logs on from now on">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="participantId" id="3" type="int32"/>
        <field name="kind" id="4" type="LogonKind"/>
        <field name="hasFactor" id="5" type="uint8"/>
        <field name="needsPass" id="6" type="uint8" description="1 where his password opens no session"/>
    </sbe:message>

    <sbe:message name="PassSet" id="103" sinceVersion="21" description="Private: a pass was given, or has ended. A renewal has no event">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="participantId" id="3" type="int32"/>
        <field name="expireTimeNs" id="4" type="int64" description="0 where it has ended"/>
    </sbe:message>

    <sbe:message name="StaffDemandSet" id="104" sinceVersion="21" description="Private">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="demanded" id="3" type="uint8"/>
    </sbe:message>

    <sbe:message name="EmergencyLogon" id="105" sinceVersion="21" description="Private: an emergency logon has opened a session">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="participantId" id="3" type="int32"/>
    </sbe:message>

    <sbe:message name="TwoPersonControlSet" id="120" sinceVersion="23" description="Private">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="on" id="3" type="uint8"/>
    </sbe:message>

    <sbe:message name="ProposalEnded" id="121" sinceVersion="23" description="Private: the command before it has confirmed or dropped a proposal">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="proposalId" id="3" type="int64" description="the resultId of the AdminReport that answered its proposer with NOT_PERMITTED"/>
        <field name="proposerId" id="4" type="int32"/>
        <field name="confirmed" id="5" type="uint8"/>
    </sbe:message>

    <sbe:message name="ParticipantDisabled" id="75" sinceVersion="3" description="Private">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="participantId" id="3" type="int32"/>
    </sbe:message>

    <sbe:message name="ParticipantEnabled" id="76" sinceVersion="3" description="Private">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="participantId" id="3" type="int32"/>
    </sbe:message>

    <sbe:message name="RoleSet" id="77" sinceVersion="3" description="Private">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="participantId" id="3" type="int32"/>
        <field name="role" id="4" type="Role"/>
        <field name="ofParticipantId" id="5" type="int32" description="whose executions a drop copy reader reads; else -1"/>
        <field name="exactRole" id="6" type="Role" sinceVersion="11" description="role is MARKET_DATA_READER where this is newer than version 10, as older decoders fail on an unknown value"/>
    </sbe:message>

    <sbe:message name="ParticipantTermsSet" id="107" sinceVersion="21" description="Private: a participant&apos;s LEI, and the terms that its orders must have, after either has changed">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="participantId" id="3" type="int32"/>
        <field name="lei" id="4" type="LegalEntityId"/>
        <field name="requiredTerms" id="5" type="uint8" description="bits from the lowest up: capacity, client, decision maker, executor"/>
    </sbe:message>

    <sbe:message name="ApiKeyResealed" id="78" sinceVersion="3" description="Private">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="participantId" id="3" type="int32" description="whose key it is"/>
        <field name="keyId" id="4" type="Name"/>
    </sbe:message>

    <sbe:message name="EpochBegan" id="79" sinceVersion="5" description="Private: the first event after a restore; the epoch before ended with the event before it">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="venueId" id="3" type="int64"/>
        <field name="epoch" id="4" type="int32"/>
        <field name="previousEpoch" id="5" type="int32"/>
    </sbe:message>

    <sbe:message name="FundsSent" id="89" sinceVersion="10" description="Private: an amount has left for the same account on another shard">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="accountId" id="3" type="int64"/>
        <field name="amountMinor" id="4" type="int64"/>
        <field name="balanceMinor" id="5" type="int64" description="on this shard, after"/>
        <field name="assetId" id="6" type="int32"/>
        <field name="shardId" id="7" type="int32" description="to which"/>
    </sbe:message>

    <sbe:message name="FundsReceived" id="90" sinceVersion="10" description="Private: an amount has come from the same account on another shard">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="accountId" id="3" type="int64"/>
        <field name="amountMinor" id="4" type="int64"/>
        <field name="balanceMinor" id="5" type="int64" description="on this shard, after"/>
        <field name="assetId" id="6" type="int32"/>
        <field name="shardId" id="7" type="int32" description="from which"/>
    </sbe:message>

    <sbe:message name="DebtChanged" id="91" sinceVersion="10" description="Private: above 0, an account is lent what it no longer has of a reversed deposit, or of what had left it before a restore; below 0, it pays back">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="accountId" id="3" type="int64"/>
        <field name="deltaMinor" id="4" type="int64" description="of its debt, and of its balance"/>
        <field name="balanceMinor" id="5" type="int64" description="on this shard, after"/>
        <field name="assetId" id="6" type="int32"/>
    </sbe:message>

    <sbe:message name="ShardsChanged" id="92" sinceVersion="10" description="Private: the map of shards has changed">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="shardId" id="3" type="int32" description="of this shard"/>
        <field name="shardCount" id="4" type="int32" description="0 where the venue has no shards"/>
        <field name="firstVenueId" id="5" type="int64" description="the id of shard 0, which names the venue"/>
        <field name="assetId" id="6" type="int32" description="that has got another home; else 0"/>
        <field name="homeShardId" id="7" type="int32" description="of that asset"/>
    </sbe:message>

    <sbe:message name="EventsMerged" id="93" sinceVersion="10" description="Private, on shard 0: a shard&apos;s further events come next in the one sequence of the venue">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="upToSeq" id="3" type="int64" description="of that shard"/>
        <field name="shardId" id="4" type="int32"/>
        <field name="epoch" id="5" type="int32" description="of that shard"/>
        <field name="mergedEpoch" id="6" type="int32"/>
    </sbe:message>

    <sbe:message name="DayClosed" id="94" sinceVersion="10" description="Private, on shards from 1 on: an operator has closed the day, of which only shard 0 has an AdminReport">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
    </sbe:message>

    <sbe:message name="FundingTermsSet" id="95" sinceVersion="11" description="Private">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="minimumMinor" id="3" type="int64" description="of a withdrawal"/>
        <field name="feeMinor" id="4" type="int64" description="of each withdrawal, which the trader pays on top"/>
        <field name="dayLimitMinor" id="5" type="int64" description="of a trader&apos;s withdrawals in a day of UTC; -1 for none"/>
        <field name="approvalAboveMinor" id="6" type="int64" description="a withdrawal needs approval where the trader&apos;s of that day exceed this with it; -1 for never"/>
        <field name="destinationWaitNs" id="7" type="int64" description="from the registration of a destination to its first withdrawal"/>
        <field name="custodianDayLimitMinor" id="8" type="int64" description="of what the custodian credits in a day of UTC, and again of what it takes and reverses; -1 for none"/>
        <field name="assetId" id="9" type="int32"/>
        <field name="custodianId" id="10" type="int32" description="the participant; -1 for none, which stops new withdrawals"/>
    </sbe:message>

    <sbe:message name="DestinationChanged" id="96" sinceVersion="11" description="Private: a trader may withdraw to it after the waiting time, or no longer">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="participantId" id="3" type="int32"/>
        <field name="assetId" id="4" type="int32"/>
        <field name="address" id="5" type="Address"/>
        <field name="tag" id="6" type="AddressTag"/>
        <field name="registered" id="7" type="uint8" description="0 where it was removed"/>
    </sbe:message>

    <sbe:message name="PaymentChanged" id="97" sinceVersion="11" description="Private: a deposit or a withdrawal is new, or has another status. It moves nothing: DebtChanged, BalanceAdjusted and, for the fee, Transferred follow where money moves">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="paymentId" id="3" type="int64" description="never given again, also after a restore"/>
        <field name="changeId" id="4" type="int64" description="of its newest change; ascending over all payments and restores"/>
        <field name="createdNs" id="5" type="int64" description="log time"/>
        <field name="changedNs" id="6" type="int64" description="log time"/>
        <field name="accountId" id="7" type="int64"/>
        <field name="amountMinor" id="8" type="int64" description="&gt; 0, without the fee"/>
        <field name="feeMinor" id="9" type="int64" description="of a withdrawal, which is paid once it is completed"/>
        <field name="participantId" id="10" type="int32" description="whose account it is"/>
        <field name="assetId" id="11" type="int32"/>
        <field name="custodianId" id="12" type="int32" description="who has reported the deposit or taken the withdrawal; -1 before that"/>
        <field name="kind" id="13" type="PaymentKind"/>
        <field name="status" id="14" type="PaymentStatus"/>
        <field name="reference" id="15" type="Reference" description="the custodian&apos;s; may be empty"/>
        <field name="clientId" id="16" type="ClientId" description="of a withdrawal"/>
        <field name="address" id="17" type="Address" description="of a withdrawal"/>
        <field name="tag" id="18" type="AddressTag"/>
        <field name="previousStatus" id="19" type="PaymentStatus" description="the null value where it is new"/>
        <field name="assetCustodianId" id="20" type="int32" description="whom the asset&apos;s funding terms name; -1 for none"/>
        <field name="madeAfterSeq" id="21" type="int64" sinceVersion="14" description="where it is new but was made under an earlier symbol of its asset, an event of that time; else 0"/>
        <field name="formerAssetId" id="22" type="int32" sinceVersion="15" description="where it is told as new because it was placed in another asset, the asset that it had; else 0"/>
    </sbe:message>

    <sbe:message name="ReconciliationEnded" id="98" sinceVersion="11" description="Private: after a restore, an asset&apos;s withdrawals go on">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="assetId" id="3" type="int32"/>
    </sbe:message>

    <sbe:message name="IdentityChecked" id="99" sinceVersion="11" description="Private: AccountStatusChanged follows where the status is another">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="accountId" id="3" type="int64"/>
        <field name="participantId" id="4" type="int32"/>
        <field name="status" id="5" type="AccountStatus"/>
        <field name="reference" id="6" type="Reference"/>
    </sbe:message>

    <sbe:message name="FeeTiersSet" id="100" sinceVersion="11" description="Private: one FeeTierRatesSet follows for each row">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="assetId" id="3" type="int32" description="in which volumes count; 0 for no tiers"/>
        <field name="rows" id="4" type="int32"/>
    </sbe:message>

    <sbe:message name="FeeTierRatesSet" id="101" sinceVersion="11" description="Private: the rates of a tier in a class">
        <field name="eventSeq" id="1" type="int64" description="contiguous from 1, the same on every node"/>
        <field name="timeNs" id="2" type="int64" description="log time"/>
        <field name="volumeMinor" id="3" type="int64" description="from which the tier holds, &gt; 0"/>
        <field name="feeClass" id="4" type="int32"/>
        <field name="makerRate" id="5" type="int32"/>
        <field name="takerRate" id="6" type="int32"/>
        <field name="auctionRate" id="7" type="int32"/>
        <field name="makerRebateRate" id="8" type="int32"/>
    </sbe:message>
</sbe:messageSchema>
