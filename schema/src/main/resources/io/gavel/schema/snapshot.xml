<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
 Snapshot: the whole state as a stream of records, sections in the order of their ids, rows sorted by id within one.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   xmlns:xi="http://www.w3.org/2001/XInclude"
                   package="io.gavel.schema"
                   id="4"
                   version="24"
                   semanticVersion="1.0"
                   description="Snapshots"
                   byteOrder="littleEndian">
    <xi:include href="types.xml"/>

    <sbe:message name="SnapshotHeader" id="1" description="First record">
        <field name="snapshotVersion" id="1" type="int32"/>
        <field name="behaviourVersion" id="2" type="int32" description="which rules hold"/>
        <field name="leaderVersionMax" id="3" type="int32" description="the newest rules that the build of the leader of the term can execute"/>
        <field name="strict" id="4" type="uint8" sinceVersion="3" description="1 where callers that do not prove who they are get refused"/>
    </sbe:message>

    <sbe:message name="SnapshotVenue" id="2" description="One record: the venue&apos;s numbers">
        <field name="timeNs" id="1" type="int64" description="log time"/>
        <field name="eventSeq" id="2" type="int64" description="of the last event"/>
        <field name="matchId" id="3" type="int64" description="of the last trade"/>
        <field name="malformedCount" id="4" type="int64" description="messages that could not be decoded"/>
        <field name="slotCount" id="5" type="int32" description="order slots that were ever used"/>
        <field name="venueId" id="6" type="int64" sinceVersion="5" description="0 before behaviour 4"/>
        <field name="idUsedNs" id="7" type="int64" sinceVersion="24" description="when a client order id was last used"/>
        <field name="freedIdUsedNs" id="8" type="int64" sinceVersion="24" description="the same before the last day&apos;s end"/>
    </sbe:message>

    <sbe:message name="SnapshotAsset" id="3" description="By ascending id">
        <field name="assetId" id="1" type="int32"/>
        <field name="decimals" id="2" type="uint8"/>
        <field name="symbol" id="3" type="Symbol"/>
        <field name="tradesBeforeSplit" id="4" type="int64" sinceVersion="7" description="trades up to this number are older than its newest split"/>
        <field name="outsideId" id="5" type="OutsideId" sinceVersion="9"/>
        <field name="movedActionId" id="30" type="int64" sinceVersion="16" description="its newest split or dividend on a former shard; else 0"/>
    </sbe:message>

    <sbe:message name="SnapshotParticipant" id="4" description="By ascending id">
        <field name="participantId" id="1" type="int32"/>
        <field name="iterations" id="2" type="int32"/>
        <field name="role" id="3" type="Role"/>
        <field name="name" id="4" type="Name"/>
        <field name="salt" id="5" type="Salt"/>
        <field name="storedKey" id="6" type="Key"/>
        <field name="serverKey" id="7" type="Key"/>
        <field name="ofParticipantId" id="8" type="int32" description="whose executions a drop copy reader reads; else -1"/>
        <field name="hashSalt" id="9" type="int64" sinceVersion="3" description="made of the verifiers as they were when it was added; 0 where they are still these"/>
        <field name="disabled" id="10" type="uint8" sinceVersion="3"/>
        <field name="onboarded" id="11" type="uint8" sinceVersion="11" description="1 where OnboardTrader has added it"/>
    </sbe:message>

    <sbe:message name="SnapshotClOrdIds" id="5" description="By ascending participant: client order ids that it used today, in the order of their use">
        <field name="participantId" id="1" type="int32"/>
        <group name="ids" id="2" dimensionType="groupSizeEncoding">
            <field name="hash" id="3" type="uint64" description="salted with what the participant&apos;s keys give"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotConnection" id="6" description="By ascending participant and connection">
        <field name="lastClientSeq" id="1" type="int64"/>
        <field name="lastReportSeq" id="2" type="int64"/>
        <field name="ownerSessionId" id="3" type="int64" description="the null value where no session owns it"/>
        <field name="participantId" id="4" type="int32"/>
        <field name="connectionId" id="5" type="int32"/>
        <field name="graceNs" id="6" type="int64" description="of cancel on disconnect; 0 or -1 for never"/>
        <field name="graceEndNs" id="7" type="int64" description="0 where it does not run"/>
        <field name="deadManNs" id="8" type="int64" description="0 or -1 for never"/>
        <field name="deadManEndNs" id="9" type="int64" description="0 where it does not run"/>
        <field name="allShards" id="10" type="uint8" sinceVersion="10" description="1 where its client uses all shards"/>
        <field name="firstClientSeq" id="11" type="int64" sinceVersion="20" description="of the oldest outcome that is kept"/>
        <field name="firstReportSeq" id="12" type="int64" sinceVersion="20" description="of the oldest report that is kept"/>
        <field name="narrow" id="13" type="uint8" sinceVersion="20" description="1 where it keeps only four of each"/>
    </sbe:message>

    <sbe:message name="SnapshotOutcomes" id="7" description="By ascending participant, connection and client sequence">
        <field name="firstClientSeq" id="1" type="int64"/>
        <field name="participantId" id="2" type="int32"/>
        <field name="connectionId" id="3" type="int32"/>
        <group name="outcomes" id="4" dimensionType="groupSizeEncoding">
            <field name="resultId" id="5" type="int64"/>
            <field name="eventSeq" id="6" type="int64"/>
            <field name="reason" id="7" type="RejectReason"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotReports" id="8" description="By ascending participant, connection and report sequence">
        <field name="firstReportSeq" id="1" type="int64"/>
        <field name="participantId" id="2" type="int32"/>
        <field name="connectionId" id="3" type="int32"/>
        <data name="reports" id="4" type="varBytes" description="whole reports, each behind its messageHeader, back to back"/>
    </sbe:message>

    <sbe:message name="SnapshotSession" id="9" description="By ascending session id">
        <field name="sessionId" id="1" type="int64"/>
        <field name="participantId" id="2" type="int32"/>
        <field name="connectionId" id="3" type="int32" description="-1 where it did not resume"/>
        <field name="fenced" id="4" type="uint8" description="1 where a newer session has the connection"/>
        <field name="malformed" id="5" type="int32" description="messages that could not be decoded"/>
        <field name="resumesDoneNs" id="6" type="int64" description="when its resumes would be done at one a second"/>
        <field name="backlogUntilNs" id="7" type="int64" sinceVersion="17" description="until when its commands may be ones that have waited for this shard"/>
        <field name="passId" id="8" type="int64" sinceVersion="21" description="of the pass that opened it; 0 for a password"/>
    </sbe:message>

    <sbe:message name="SnapshotLogon" id="59" sinceVersion="21" description="By ascending id">
        <field name="participantId" id="1" type="int32"/>
        <field name="kind" id="2" type="LogonKind"/>
        <field name="factorId" id="3" type="int64"/>
        <field name="subject" id="4" type="Name"/>
    </sbe:message>

    <sbe:message name="SnapshotStaffDemand" id="60" sinceVersion="21" description="Only where the venue demands passes">
        <field name="demanded" id="1" type="uint8"/>
    </sbe:message>

    <sbe:message name="SnapshotPass" id="61" sinceVersion="21" description="In the order of their last renewals">
        <field name="participantId" id="1" type="int32"/>
        <field name="expireTimeNs" id="2" type="int64"/>
        <field name="timerId" id="3" type="int64"/>
        <field name="storedKey" id="4" type="Key"/>
    </sbe:message>

    <sbe:message name="SnapshotEmergency" id="62" sinceVersion="21" description="Only where an emergency logon was used">
        <field name="timeNs" id="1" type="int64" description="when the last of its sessions began or ended"/>
    </sbe:message>

    <sbe:message name="SnapshotLoosening" id="110" sinceVersion="23" description="Only where a safeguard of staff logons was loosened">
        <field name="timeNs" id="1" type="int64" description="when that last happened"/>
    </sbe:message>

    <sbe:message name="SnapshotTwoPersonControl" id="111" sinceVersion="23" description="Only where it is on">
        <field name="on" id="1" type="uint8"/>
    </sbe:message>

    <sbe:message name="SnapshotProposal" id="112" sinceVersion="23" description="By ascending id">
        <field name="proposalId" id="1" type="int64"/>
        <field name="expireTimeNs" id="2" type="int64"/>
        <field name="proposerId" id="3" type="int32"/>
        <data name="command" id="4" type="varBytes"/>
    </sbe:message>

    <sbe:message name="SnapshotFixSession" id="113" sinceVersion="24" description="By ascending key, each before its SnapshotFixOwner">
        <field name="participantId" id="1" type="int32"/>
        <field name="compId" id="2" type="Name"/>
        <data name="definition" id="3" type="varBytes" description="empty once it is removed"/>
    </sbe:message>

    <sbe:message name="SnapshotFixOwner" id="114" sinceVersion="24" description="By ascending key. A further shard has only these, without journals">
        <field name="sessionKey" id="1" type="int64"/>
        <field name="owner" id="2" type="int64"/>
        <data name="journal" id="3" type="varBytes"/>
    </sbe:message>

    <sbe:message name="SnapshotAccounts" id="10" description="By ascending id">
        <group name="accounts" id="1" dimensionType="groupSizeEncoding">
            <field name="accountId" id="2" type="int32"/>
            <field name="participantId" id="3" type="int32"/>
            <field name="status" id="4" type="AccountStatus"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotBalances" id="11" description="By ascending account and asset">
        <group name="rows" id="1" dimensionType="groupSizeEncoding">
            <field name="balanceMinor" id="2" type="int64"/>
            <field name="heldMinor" id="3" type="int64"/>
            <field name="accountId" id="4" type="int32"/>
            <field name="assetId" id="5" type="int32"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotInstrument" id="12" description="By ascending id">
        <field name="tickSize" id="1" type="int64"/>
        <field name="lotSize" id="2" type="int64"/>
        <field name="instrumentId" id="3" type="int32"/>
        <field name="baseAssetId" id="4" type="int32"/>
        <field name="quoteAssetId" id="5" type="int32"/>
        <field name="symbol" id="6" type="Symbol"/>
        <field name="delisted" id="7" type="uint8" sinceVersion="6" description="1 where a later instrument may have its symbol"/>
        <field name="elsewhere" id="8" type="uint8" sinceVersion="10" description="1 where another shard lists it, 2 where another shard has delisted it"/>
        <field name="leftByMoveId" id="30" type="int64" sinceVersion="16" description="the move that took it from this shard; else 0"/>
        <field name="pausedUntilNs" id="31" type="int64" sinceVersion="16" description="the end of an auction that a move has interrupted; else 0"/>
        <field name="auctionEndSeq" id="40" type="int64" sinceVersion="19" description="with shards: the event at which an auction last ended; else 0"/>
        <field name="closeEndSeq" id="41" type="int64" sinceVersion="19" description="the same for a closing auction"/>
    </sbe:message>

    <sbe:message name="SnapshotOrders" id="13" description="By ascending instrument, the book before the stops before those at the close before the trailing stops, buys before sells, in priority: best price first, oldest first">
        <field name="instrumentId" id="1" type="int32"/>
        <field name="side" id="2" type="Side" description="where they lie: a buy stop lies on the side of the sells"/>
        <field name="place" id="14" type="uint8" description="1 book, 2 stops, 3 at the close, 4 trailing stops, and exits that wait outside the book"/>
        <group name="orders" id="3" dimensionType="groupSizeEncoding">
            <field name="orderId" id="4" type="int64"/>
            <field name="priceTicks" id="6" type="int64"/>
            <field name="entryTimeNs" id="7" type="int64"/>
            <field name="entrySeq" id="8" type="int64" description="event by which it was accepted"/>
            <field name="orderQtyLots" id="9" type="int32"/>
            <field name="cumQtyLots" id="10" type="int32"/>
            <field name="accountId" id="11" type="int32"/>
            <field name="connection" id="12" type="int32" description="that entered it: 16 times the sender&apos;s participantId, and connectionId"/>
            <field name="stopPriceTicks" id="15" type="int64"/>
            <field name="expireTimeNs" id="16" type="int64"/>
            <field name="displayQtyLots" id="17" type="int32"/>
            <field name="hiddenQtyLots" id="18" type="int32"/>
            <field name="minQtyLots" id="19" type="int32"/>
            <field name="feeRate" id="20" type="int32" description="most that it may be charged, millionths"/>
            <field name="flags" id="21" type="int32" description="side, type, times, self-trade prevention, post-only, as the engine has them"/>
            <field name="trail" id="22" type="int64" description="distance of a stop price that follows the last trade: above 0 ticks, below 0 basis points"/>
            <field name="stopLimitTicks" id="23" type="int64" description="of a ONE_CANCELS_OTHER order"/>
            <field name="surplusMinor" id="24" type="int64" sinceVersion="23" description="what its trades were worth beyond their lots at its limit"/>
            <field name="countedStopTicks" id="25" type="int64" sinceVersion="23" description="at which a stop counts against limits; 0 for its stop price"/>
            <field name="turnSeq" id="26" type="int64" sinceVersion="23" description="event by which a replaced stop lost its turn; else 0"/>
            <data name="clOrdId" id="5" type="ClOrdId"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotFreeSlots" id="14" description="Order slots in the order in which they will be given out">
        <group name="slots" id="1" dimensionType="groupSizeEncoding">
            <field name="slot" id="2" type="int32"/>
            <field name="generation" id="3" type="int32" description="that its next order gets"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotRetiredSlots" id="15" description="Order slots that are not used again, ascending">
        <group name="slots" id="1" dimensionType="groupSizeEncoding">
            <field name="slot" id="2" type="int32"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotMarket" id="16" description="One record: switches of the whole market, the day, the timers">
        <field name="day" id="1" type="int32" description="number of the day"/>
        <field name="tradingDate" id="2" type="int32"/>
        <field name="feeAccountId" id="3" type="int32" description="0 for none"/>
        <field name="halted" id="4" type="uint8"/>
        <field name="killed" id="5" type="uint8"/>
        <field name="timerSequence" id="6" type="int64" description="timers that were asked for"/>
        <field name="resumeAuctionUntilNs" id="11" type="int64" description="of a resume of the whole market that is under way: log time at which its auctions end; 0 for none"/>
        <field name="resumedInstrumentId" id="12" type="int32" description="of such a resume: the instrument that was resumed last; -1 where none is under way"/>
        <group name="timers" id="7" dimensionType="groupSizeEncoding">
            <field name="deadlineNs" id="8" type="int64" description="0 where none is asked for"/>
            <field name="timerId" id="9" type="int64" description="of the newest"/>
            <field name="kind" id="10" type="int32"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotGroup" id="17" description="By ascending id: groups with a calendar, or that an operator put into a phase">
        <field name="nextChangeNs" id="1" type="int64"/>
        <field name="groupId" id="2" type="int32"/>
        <field name="tradingDate" id="3" type="int32"/>
        <field name="phase" id="4" type="TradingPhase"/>
        <data name="calendar" id="5" type="varBytes" description="the SetCalendar command, header included; empty without one"/>
    </sbe:message>

    <sbe:message name="SnapshotDayRoll" id="40" sinceVersion="6" description="Where days roll: one record, behind SnapshotGroup">
        <field name="nextRollNs" id="1" type="int64"/>
        <field name="secondOfDay" id="2" type="int32"/>
        <field name="zone" id="3" type="Zone"/>
        <group name="transitions" id="20" dimensionType="groupSizeEncoding" description="as in SetCalendar">
            <field name="atUtcSecond" id="21" type="int64"/>
            <field name="offsetSecond" id="22" type="int32"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotSteps" id="18" description="Changes of phase that are under way, in order">
        <group name="steps" id="1" dimensionType="groupSizeEncoding">
            <field name="groupId" id="2" type="int32"/>
            <field name="lastInstrumentId" id="3" type="int32"/>
            <field name="phase" id="4" type="TradingPhase"/>
            <field name="bySchedule" id="5" type="uint8"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotTrading" id="19" description="By ascending instrument: how it trades">
        <group name="instruments" id="1" dimensionType="groupSizeEncoding">
            <field name="phaseUntilNs" id="2" type="int64"/>
            <field name="lastTicks" id="3" type="int64"/>
            <field name="referenceTicks" id="4" type="int64"/>
            <field name="pauseNs" id="5" type="int64"/>
            <field name="indicativeTicks" id="6" type="int64"/>
            <field name="indicativeLots" id="7" type="int64"/>
            <field name="indicativeSurplusLots" id="8" type="int64"/>
            <field name="dayEndSeq" id="18" type="int64" description="orders for the day accepted up to this event end; 0 before its first day has ended"/>
            <field name="instrumentId" id="9" type="int32"/>
            <field name="groupId" id="10" type="int32"/>
            <field name="feeClass" id="11" type="int32"/>
            <field name="tradingDate" id="12" type="int32"/>
            <field name="staticBandBps" id="13" type="int32"/>
            <field name="dynamicBandBps" id="14" type="int32"/>
            <field name="phase" id="15" type="TradingPhase"/>
            <field name="halted" id="16" type="uint8"/>
            <field name="dayOver" id="19" type="uint8" description="1 until its next day begins"/>
            <field name="indicativeSide" id="17" type="Side"/>
            <field name="uncountedTrades" id="20" type="int64" sinceVersion="6" description="trades up to this number count against no limit of the day"/>
            <field name="hasNewerIds" id="21" type="uint8" sinceVersion="23" description="1 where its day needs the client order ids behind SnapshotEarlierIds"/>
            <field name="hasEarlierIds" id="22" type="uint8" sinceVersion="23" description="1 where its day needs those before that record"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotStatistics" id="20" description="By ascending instrument: figures of the day, where it has traded">
        <group name="instruments" id="1" dimensionType="groupSizeEncoding">
            <field name="openTicks" id="2" type="int64"/>
            <field name="highTicks" id="3" type="int64"/>
            <field name="lowTicks" id="4" type="int64"/>
            <field name="closeTicks" id="5" type="int64"/>
            <field name="volumeLots" id="6" type="int64"/>
            <field name="turnoverHigh" id="7" type="int64"/>
            <field name="turnoverLow" id="8" type="int64"/>
            <field name="tradeCount" id="9" type="int64"/>
            <field name="instrumentId" id="10" type="int32"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotIndicatives" id="21" description="Auctions whose price is to be looked at, in order">
        <group name="instruments" id="1" dimensionType="groupSizeEncoding">
            <field name="instrumentId" id="2" type="int32"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotMassCancels" id="22" description="Cancels of many orders that are under way, in order">
        <group name="massCancels" id="1" dimensionType="groupSizeEncoding">
            <field name="untilSeq" id="2" type="int64"/>
            <field name="participantId" id="3" type="int32"/>
            <field name="connection" id="4" type="int32"/>
            <field name="accountId" id="5" type="int32"/>
            <field name="instrumentId" id="6" type="int32"/>
            <field name="cursor" id="7" type="int32" description="-1 for one that is kept for orders that wait for funds"/>
            <field name="side" id="8" type="Side"/>
            <field name="execType" id="9" type="ExecType"/>
            <field name="reason" id="10" type="CancelReason" description="DAY_ENDED: of each instrument the orders that end with its day, whatever untilSeq says"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotLimits" id="23" description="Accounts before participants, by ascending owner, instrument and type">
        <field name="scope" id="1" type="Scope"/>
        <group name="limits" id="2" dimensionType="groupSizeEncoding">
            <field name="value" id="3" type="int64"/>
            <field name="arrivalNs" id="4" type="int64" description="of ORDER_RATE: theoretical arrival time; of MAX_OPEN_ORDERS: a bit for each other shard where the owner may be above his share, and from bit 16 on the change that last lowered it"/>
            <field name="ownerId" id="5" type="int32"/>
            <field name="instrumentId" id="6" type="int32" description="0 for each; from version 24, minus an asset's id for each that is priced in it"/>
            <field name="burst" id="7" type="int32"/>
            <field name="limitType" id="8" type="LimitType"/>
        </group>
    </sbe:message>
    <sbe:message name="SnapshotWorthLimits" id="79" sinceVersion="21" description="Accounts before participants, by ascending owner, asset and type; their use follows from the orders and SnapshotDayTraded">
        <field name="scope" id="1" type="Scope"/>
        <group name="limits" id="2" dimensionType="groupSizeEncoding">
            <field name="valueMinor" id="3" type="int64"/>
            <field name="warnedDay" id="4" type="int64" description="stands for the day of the last WorthLimitNear; 0 for none"/>
            <field name="excess" id="5" type="int64" description="as arrivalNs of MAX_OPEN_ORDERS in SnapshotLimits"/>
            <field name="ownerId" id="6" type="int32"/>
            <field name="assetId" id="7" type="int32"/>
            <field name="worthType" id="8" type="WorthType"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotKilled" id="24" description="Accounts before participants, by ascending owner">
        <field name="scope" id="1" type="Scope"/>
        <group name="owners" id="2" dimensionType="groupSizeEncoding">
            <field name="ownerId" id="3" type="int32"/>
            <field name="engagedBy" id="4" type="uint8" description="1 an operator or a risk officer, 2 the trader, 3 both"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotFees" id="25" description="By ascending participant, -1 first, and class">
        <group name="rates" id="1" dimensionType="groupSizeEncoding">
            <field name="participantId" id="2" type="int32"/>
            <field name="feeClass" id="3" type="int32"/>
            <field name="makerRate" id="4" type="int32"/>
            <field name="takerRate" id="5" type="int32"/>
            <field name="auctionRate" id="6" type="int32"/>
            <field name="makerRebateRate" id="7" type="int32" sinceVersion="11"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotDayTraded" id="26" description="What was traded today: accounts before participants, by ascending owner and instrument. From version 21, an instrumentId plus 2^30 has the part that was taken over from a predecessor">
        <field name="scope" id="1" type="Scope"/>
        <group name="rows" id="2" dimensionType="groupSizeEncoding">
            <field name="lots" id="3" type="int64"/>
            <field name="notionalMinor" id="4" type="int64"/>
            <field name="ownerId" id="5" type="int32"/>
            <field name="instrumentId" id="6" type="int32"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotRequestKeys" id="27" description="Movements of money and shares that were asked for, by ascending participant, oldest first">
        <field name="participantId" id="5" type="int32" description="a trader; -1 for the keys that operators share; from version 12, -2 for the stopKeys that a shard has executed; from version 17, -3 for requests that came with a move"/>
        <group name="keys" id="1" dimensionType="groupSizeEncoding">
            <field name="key" id="2" type="int64"/>
            <field name="digest" id="3" type="int64"/>
            <field name="resultId" id="4" type="int64"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotTrades" id="28" description="Trades that can be busted, oldest first">
        <group name="trades" id="1" dimensionType="groupSizeEncoding">
            <field name="matchId" id="2" type="int64"/>
            <field name="priceTicks" id="3" type="int64"/>
            <field name="buyOrderId" id="4" type="int64"/>
            <field name="sellOrderId" id="5" type="int64"/>
            <field name="buyFeeMinor" id="8" type="int64"/>
            <field name="sellFeeMinor" id="9" type="int64"/>
            <field name="instrumentId" id="10" type="int32"/>
            <field name="lots" id="11" type="int32"/>
            <field name="day" id="12" type="int32"/>
            <field name="buyAccountId" id="13" type="int32"/>
            <field name="sellAccountId" id="14" type="int32"/>
            <field name="buyConnection" id="15" type="int32"/>
            <field name="sellConnection" id="16" type="int32"/>
            <field name="buyRate" id="17" type="int32"/>
            <field name="sellRate" id="18" type="int32"/>
            <field name="busted" id="19" type="uint8"/>
            <data name="buyClOrdId" id="6" type="ClOrdId"/>
            <data name="sellClOrdId" id="7" type="ClOrdId"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotApiKey" id="29" description="By ascending keyId">
        <field name="keyId" id="1" type="Name"/>
        <field name="participantId" id="2" type="int32"/>
        <field name="kind" id="3" type="KeyKind"/>
        <field name="rights" id="4" type="KeyRights"/>
        <field name="expireTimeNs" id="5" type="int64" description="log time; 0 for never"/>
        <field name="addresses" id="6" type="Addresses"/>
        <field name="credential" id="7" type="Credential"/>
        <field name="mayWithdraw" id="8" type="uint8" sinceVersion="11"/>
    </sbe:message>

    <sbe:message name="SnapshotTraderTimer" id="30" description="By ascending participant: the dead man&apos;s timers that gateways set for traders">
        <field name="deadManNs" id="1" type="int64"/>
        <field name="deadManEndNs" id="2" type="int64" description="0 where it does not run"/>
        <field name="participantId" id="3" type="int32"/>
    </sbe:message>

    <sbe:message name="SnapshotBrackets" id="31" description="Entries and exits of brackets, in the order of SnapshotOrders">
        <group name="orders" id="1" dimensionType="groupSizeEncoding">
            <field name="orderId" id="2" type="int64"/>
            <field name="parentOrderId" id="3" type="int64" description="of an exit, whose prices here are 0"/>
            <field name="takeProfitTicks" id="4" type="int64"/>
            <field name="stopLossTicks" id="5" type="int64"/>
            <field name="stopLossLimitTicks" id="6" type="int64"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotOrderParties" id="71" sinceVersion="21" description="Of the orders that have parties, in the order of SnapshotOrders">
        <group name="orders" id="1" dimensionType="groupSizeEncoding">
            <field name="orderId" id="2" type="int64"/>
            <field name="first" id="3" type="int64" description="clientCode, and above it decisionMakerCode"/>
            <field name="second" id="4" type="int64" description="executorCode, and above it partyMarks"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotParticipantTerms" id="72" sinceVersion="21" description="Of those who have any, by ascending id">
        <field name="participantId" id="1" type="int32"/>
        <field name="lei" id="2" type="LegalEntityId"/>
        <field name="requiredTerms" id="3" type="uint8" description="bits from the lowest up: capacity, client, decision maker, executor"/>
    </sbe:message>

    <sbe:message name="SnapshotEpoch" id="32" sinceVersion="5" description="One record for each restore, oldest first, behind SnapshotVenue">
        <field name="epoch" id="1" type="int32"/>
        <field name="afterSeq" id="2" type="int64" description="the last event of the epoch before"/>
        <field name="tradesBefore" id="3" type="int64" description="SnapshotVenue and SnapshotTrades count trades; a match id adds the epoch"/>
        <field name="block" id="4" type="int32" description="of 2^23 generations, for the ids of new orders"/>
        <field name="firstBlockMax" id="5" type="int32" description="the highest block in use before the first restore"/>
        <field name="restoreNumber" id="6" type="int32" sinceVersion="14" description="counts lost restores too; 0 if it began before behaviour 13"/>
    </sbe:message>

    <sbe:message name="SnapshotCapacity" id="33" sinceVersion="6" description="Behind the epochs; a peak is the most that a table has held">
        <field name="capacityBytes" id="1" type="int64" description="0 before the first NodeNotice"/>
        <field name="leaderMaxBytes" id="2" type="int64"/>
        <field name="clOrdIdPeakBytes" id="3" type="int64" description="of today"/>
        <field name="pagesPeak" id="4" type="int32"/>
        <field name="treeNodesPeak" id="5" type="int32"/>
        <field name="accountExposuresPeak" id="6" type="int32"/>
        <field name="participantExposuresPeak" id="7" type="int32"/>
        <field name="diskFull" id="8" type="uint8"/>
        <field name="reservedLimits" id="9" type="int32" sinceVersion="20" description="risk limits that were added beyond the capacity"/>
    </sbe:message>

    <sbe:message name="SnapshotIdTable" id="34" sinceVersion="6" description="By ascending participant: a table of the client order ids that it used today. The first SnapshotClOrdIds have the cells of these tables, by bucket and age, and ids of behaviour 1 to 4 come behind them">
        <field name="idCount" id="1" type="int64" description="of the table&apos;s generation"/>
        <field name="cellCount" id="5" type="int64" description="hashes; in a table of bitmaps each is followed by its bitmap"/>
        <field name="participantId" id="2" type="int32"/>
        <field name="bucketCount" id="3" type="int32"/>
        <field name="table" id="4" type="uint8" description="0 single ids, 1 bitmaps; 2 and 3 those of the generation before; 4 all that moves have brought"/>
    </sbe:message>

    <sbe:message name="SnapshotEarlierIds" id="100" sinceVersion="23" description="Where only some instruments have begun a new day: the tables of ids before this record are from before that, and the newer ones follow">
        <field name="heldBytes" id="1" type="int64" description="what the earlier ids count for"/>
        <field name="newerPeakBytes" id="2" type="int64" description="as in SnapshotCapacity"/>
    </sbe:message>

    <sbe:message name="SnapshotAfterRestore" id="101" sinceVersion="23" description="Only while a restore waits for an operator, behind SnapshotEpoch">
        <field name="closed" id="1" type="uint8" description="1 until OpenVenue"/>
        <field name="awaitsReview" id="2" type="uint8" description="1 until EndRestoreReview"/>
    </sbe:message>

    <sbe:message name="SnapshotCorporateAction" id="41" sinceVersion="7" description="Where there was one: the newest, behind SnapshotBrackets">
        <field name="actionId" id="1" type="int64" description="rises by one, and by more after a restore"/>
        <field name="cashAmount" id="2" type="int64" description="for one whole of the asset: the dividend, or the price of fractions"/>
        <field name="heldMinor" id="3" type="int64" description="on the payer&apos;s account"/>
        <field name="assetId" id="4" type="int32"/>
        <field name="cashAssetId" id="5" type="int32"/>
        <field name="payerAccountId" id="6" type="int32"/>
        <field name="newShares" id="7" type="int32" description="for oldShares; both are 1 unless it is a split"/>
        <field name="oldShares" id="8" type="int32"/>
        <field name="reservedRows" id="9" type="int32" description="of the ledger"/>
        <field name="paidMinor" id="10" type="int64" description="cash so far"/>
        <field name="lastAccountId" id="11" type="int32" description="the accounts up to this one are done"/>
        <field name="holders" id="12" type="int32" description="whose balances it has changed so far"/>
        <field name="underWay" id="13" type="uint8"/>
        <field name="cashDecimals" id="14" type="uint8" description="0..12: cashAmount is divided by 10 to this power"/>
        <field name="actionType" id="15" type="CorporateActionType"/>
    </sbe:message>

    <sbe:message name="SnapshotLoggedAction" id="42" sinceVersion="9" description="By ascending id: each corporate action since behaviour 8">
        <field name="actionId" id="1" type="int64"/>
        <field name="beginSeq" id="2" type="int64" description="of its CorporateActionBegan"/>
        <field name="endSeq" id="3" type="int64" description="of its CorporateActionEnded; 0 while it is under way"/>
        <field name="timeNs" id="4" type="int64" description="log time at which it began"/>
        <field name="cashAmount" id="5" type="int64" description="for one whole of the asset: the dividend, or the price of fractions"/>
        <field name="assetId" id="6" type="int32"/>
        <field name="cashAssetId" id="7" type="int32" description="0 for none"/>
        <field name="newShares" id="8" type="int32" description="for oldShares; both are 1 unless it is a split"/>
        <field name="oldShares" id="9" type="int32"/>
        <field name="cashDecimals" id="10" type="uint8" description="0..12: cashAmount is divided by 10 to this power"/>
        <field name="actionType" id="11" type="CorporateActionType"/>
        <field name="symbol" id="12" type="Symbol" description="of the asset until then"/>
        <field name="newSymbol" id="13" type="Symbol" description="of a SYMBOL_CHANGE; else empty"/>
        <field name="payerAccountId" id="14" type="int32" sinceVersion="14" description="0 for none, and before behaviour 13"/>
        <field name="cameBack" id="15" type="uint8" sinceVersion="14" description="1 for a rename that a restored shard 0 got from another shard"/>
    </sbe:message>

    <sbe:message name="SnapshotShards" id="43" sinceVersion="10" description="Only on a venue with shards; it follows the assets">
        <field name="copyCursor" id="1" type="int64" description="before the first SnapshotCopy"/>
        <field name="moveId" id="2" type="int64"/>
        <field name="termsCursor" id="3" type="int64"/>
        <field name="shardId" id="4" type="int32"/>
        <field name="movingAssetId" id="5" type="int32"/>
        <field name="moveSourceId" id="6" type="int32"/>
        <field name="restored" id="7" type="uint8"/>
        <field name="copyDigest" id="11" type="int64" description="of all changes before the first SnapshotCopy"/>
        <field name="directHaltKey" id="12" type="int64" sinceVersion="12" description="stopKey of a halt of the market whose copy has not come; else 0"/>
        <field name="arrivalDay" id="30" type="int32" sinceVersion="16" description="while this shard awaits the terms of a move: the day on which that began; else 0"/>
        <field name="behindSinceNs" id="40" type="int64" sinceVersion="17" description="when it came back, until it has caught up; else 0"/>
        <field name="opensAtNs" id="41" type="int64" sinceVersion="17" description="when it counts as caught up; 0 until a courier asks"/>
        <field name="pulseNs" id="42" type="int64" sinceVersion="17" description="from when the next pulse is asked for"/>
        <field name="dayCountedSeq" id="43" type="int64" sinceVersion="17" description="the newest event at the last COUNT_DAY_ORDERS"/>
        <field name="idReusedNs" id="44" type="int64" sinceVersion="17" description="when an order last had a reusedOrderId"/>
        <field name="hasPulse" id="45" type="uint8" sinceVersion="17" description="1 once a pulse has come"/>
        <field name="courierNs" id="50" type="int64" sinceVersion="18" description="when a courier last asked for news"/>
        <field name="waitedNs" id="51" type="int64" sinceVersion="18" description="when new sessions last began to wait for a courier"/>
        <field name="healedNs" id="52" type="int64" sinceVersion="18" description="when a silence ended, until it has caught up; else 0"/>
        <field name="greetedNs" id="53" type="int64" sinceVersion="18" description="when a courier first asked after its last absence"/>
        <field name="leaseNs" id="60" type="int64" sinceVersion="19" description="how long it trades after a renewal; 0 for no limit"/>
        <field name="renewedNs" id="61" type="int64" sinceVersion="19" description="from when the lease counts, or when it was lifted"/>
        <field name="lifted" id="62" type="uint8" sinceVersion="19" description="1 while it trades without its lease"/>
        <field name="lacksRoom" id="63" type="uint8" sinceVersion="20" description="1 while it has no room for the next copy"/>
        <group name="restores" id="8" dimensionType="groupSizeEncoding">
            <field name="afterSeq" id="9" type="int64" description="of the one sequence"/>
            <field name="epoch" id="10" type="int32"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotTradeEpochs" id="70" sinceVersion="16" description="Once a move has made the ids of trades skip: all their epochs, oldest first">
        <group name="epochs" id="1" dimensionType="groupSizeEncoding">
            <field name="tradesBefore" id="2" type="int64"/>
            <field name="epoch" id="3" type="int32"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotShard" id="44" sinceVersion="10" description="By ascending id, from 0">
        <field name="venueId" id="1" type="int64"/>
        <field name="sentSeq" id="2" type="int64"/>
        <field name="receivedSeq" id="3" type="int64"/>
        <field name="confirmedCopies" id="4" type="int64"/>
        <field name="filledAtCopy" id="5" type="int64"/>
        <field name="mergedSeq" id="6" type="int64"/>
        <field name="exactFromSeq" id="7" type="int64"/>
        <field name="shardId" id="8" type="int32"/>
        <field name="firstSlot" id="9" type="int32"/>
        <field name="fencedEpoch" id="10" type="int32"/>
        <field name="mergedEpoch" id="11" type="int32"/>
        <field name="joining" id="12" type="uint8"/>
        <field name="members" id="13" type="MemberList"/>
        <field name="keptSeq" id="14" type="int64" description="of the MergePoint that began mergedEpoch"/>
        <field name="keptEpoch" id="15" type="int32" description="the same"/>
        <field name="debtChanges" id="16" type="int64" sinceVersion="14" description="of the own shard"/>
        <field name="wholeDebtsVersion" id="17" type="int64" sinceVersion="14"/>
        <field name="awaitedDebtsVersion" id="18" type="int64" sinceVersion="14"/>
        <field name="firstDebtPageVersion" id="19" type="int64" sinceVersion="14"/>
        <field name="lastDebtPageVersion" id="20" type="int64" sinceVersion="14"/>
        <field name="afterDebtKey" id="21" type="int64" sinceVersion="14"/>
        <field name="dueDebtsVersion" id="40" type="int64" sinceVersion="15" description="on shard 0: of its debts, which that shard has yet to confirm; else 0"/>
        <field name="announcedNs" id="41" type="int64" sinceVersion="15" description="for shard 0 itself: when it last announced a debt"/>
        <field name="heardNs" id="50" type="int64" sinceVersion="17" description="when a page of its sendings was last credited in full; 0 before the first"/>
        <field name="takenSeq" id="60" type="int64" sinceVersion="18" description="it has got the sendings to it up to this one"/>
        <field name="tellsExcess" id="61" type="uint8" sinceVersion="18" description="1 once a TELL_EXCESS has come for it"/>
    </sbe:message>

    <sbe:message name="SnapshotRuns" id="45" sinceVersion="10" description="Where the newest of a shard&apos;s events are in the one sequence">
        <field name="shardId" id="1" type="int32"/>
        <group name="runs" id="2" dimensionType="groupSizeEncoding">
            <field name="firstSeq" id="3" type="int64"/>
            <field name="shift" id="4" type="int64"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotControl" id="75" sinceVersion="16" description="The version of a kill switch or of the market&apos;s halt">
        <field name="control" id="1" type="int64"/>
        <field name="controlVersion" id="2" type="int64"/>
        <data name="command" id="3" type="varBytes" description="its last change; empty once shard 0 has confirmed that"/>
    </sbe:message>

    <sbe:message name="SnapshotPeerDebts" id="58" sinceVersion="14" description="What traders owe on another shard; for the own shard, the debts that it has announced">
        <field name="shardId" id="1" type="int32"/>
        <group name="debts" id="10" dimensionType="groupSizeEncoding" description="by ascending key">
            <field name="debtKey" id="11" type="int64" description="the trader&apos;s id in the upper half, and the asset&apos;s in the lower"/>
            <field name="wantedMinor" id="12" type="int64" description="what another shard is to send for it; may be 0"/>
            <field name="announcedNs" id="13" type="int64" sinceVersion="16" description="0 where SnapshotShard has the time"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotHold" id="78" sinceVersion="16" description="A payment that waits for booking, and holds its trader back; by ascending id">
        <field name="paymentId" id="1" type="int64"/>
        <field name="balanceKey" id="2" type="int64" description="the account&apos;s id in the upper half, and the asset&apos;s in the lower"/>
    </sbe:message>

    <sbe:message name="SnapshotHomes" id="46" sinceVersion="10" description="By ascending asset">
        <group name="homes" id="1" dimensionType="groupSizeEncoding">
            <field name="assetId" id="2" type="int32"/>
            <field name="shardId" id="3" type="int32"/>
            <field name="formerShards" id="4" type="int32"/>
            <field name="netSentAtHome" id="9" type="int64" sinceVersion="16" description="sent less received while all of it was here; the largest value where none has left"/>
            <field name="visitsFrom" id="10" type="int32" sinceVersion="19" description="on shard 0: the shard that it has left only for a corporate action; else 0"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotCopy" id="47" sinceVersion="10" description="One of the newest changes of reference data, oldest first">
        <data name="command" id="1" type="varBytes"/>
    </sbe:message>

    <sbe:message name="SnapshotFilling" id="96" sinceVersion="20" description="How many items each part of the reference data had when the shard that is being filled was added">
        <group name="parts" id="1" dimensionType="groupSizeEncoding">
            <field name="items" id="2" type="int32"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotKeptItem" id="97" sinceVersion="20" description="One command of an item as it was then">
        <field name="itemKey" id="1" type="int64"/>
        <data name="command" id="2" type="varBytes" description="empty for an item without commands"/>
    </sbe:message>

    <sbe:message name="SnapshotFunds" id="48" sinceVersion="10" description="The totals with other shards, in the order in which they began">
        <group name="rows" id="1" dimensionType="groupSizeEncoding">
            <field name="sentHigh" id="2" type="int64"/>
            <field name="sentLow" id="3" type="uint64"/>
            <field name="receivedHigh" id="4" type="int64"/>
            <field name="receivedLow" id="5" type="uint64"/>
            <field name="sendSeq" id="6" type="int64"/>
            <field name="debtMinor" id="7" type="int64"/>
            <field name="accountId" id="8" type="int32"/>
            <field name="assetId" id="9" type="int32"/>
            <field name="shardId" id="10" type="int32"/>
            <field name="partMinor" id="11" type="int64" sinceVersion="16" description="that shard&apos;s balance + sent - received, as last told"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotFundingTerms" id="49" sinceVersion="11" description="By ascending asset, behind the log of corporate actions">
        <field name="minimumMinor" id="1" type="int64" description="of a withdrawal"/>
        <field name="feeMinor" id="2" type="int64" description="of each withdrawal, which the trader pays on top"/>
        <field name="dayLimitMinor" id="3" type="int64" description="of a trader&apos;s withdrawals in a day of UTC; -1 for none"/>
        <field name="approvalAboveMinor" id="4" type="int64" description="a withdrawal needs approval where the trader&apos;s of that day exceed this with it; -1 for never"/>
        <field name="destinationWaitNs" id="5" type="int64" description="from the registration of a destination to its first withdrawal"/>
        <field name="custodianDayLimitMinor" id="6" type="int64" description="of what the custodian credits in a day of UTC, and again of what it takes and reverses; -1 for none"/>
        <field name="assetId" id="7" type="int32"/>
        <field name="custodianId" id="8" type="int32" description="the participant; -1 for none, which stops new withdrawals"/>
        <field name="reconciledEpoch" id="9" type="int32" description="withdrawals wait while the venue has another"/>
        <field name="splitChangeId" id="10" type="int64" description="deposits that were credited before this are older than its newest split"/>
    </sbe:message>

    <sbe:message name="SnapshotDestination" id="50" sinceVersion="11" description="By ascending participant, oldest first">
        <field name="registeredNs" id="1" type="int64"/>
        <field name="participantId" id="2" type="int32"/>
        <field name="assetId" id="3" type="int32"/>
        <field name="address" id="4" type="Address"/>
        <field name="tag" id="5" type="AddressTag"/>
        <field name="approved" id="6" type="uint8" sinceVersion="23" description="1 where two people have approved a withdrawal to it"/>
    </sbe:message>

    <sbe:message name="SnapshotPayer" id="57" sinceVersion="13" description="Behind its asset&apos;s SnapshotFundingTerms, oldest first: how far one who pays has come after a restore">
        <field name="assetId" id="1" type="int32"/>
        <field name="custodianId" id="2" type="int32" description="a present or former custodian; -1 for staff"/>
        <field name="reconciledEpoch" id="3" type="int32" description="the last in which it has reconciled"/>
        <field name="awaited" id="4" type="uint8" description="1 for a custodian that was replaced while withdrawals waited for it"/>
        <field name="ownsFromId" id="5" type="int64" sinceVersion="14" description="its deposits with lower ids may be in the lists of its successors too"/>
        <field name="listState" id="6" type="uint8" sinceVersion="14" description="0 nothing special, 1 refused, 2 renamed, 3 ahead, 4 recalled, 5 vouched for"/>
    </sbe:message>

    <sbe:message name="SnapshotPaymentProfile" id="84" sinceVersion="19" description="What some forgotten payments share; numbered from 1; the fields are those of SnapshotPayment">
        <field name="feeMinor" id="1" type="int64"/>
        <field name="afterSeq" id="2" type="int64"/>
        <field name="reversedSeq" id="3" type="int64"/>
        <field name="assetId" id="4" type="int32"/>
        <field name="custodianId" id="5" type="int32"/>
        <field name="kind" id="6" type="PaymentKind"/>
        <field name="status" id="7" type="PaymentStatus"/>
        <field name="basis" id="8" type="uint8"/>
    </sbe:message>
    <sbe:message name="SnapshotPaymentTraces" id="85" sinceVersion="19" description="Once any is forgotten: all payments, in the order in which they were made">
        <field name="hour" id="1" type="int32" description="in which they were made, since 1970"/>
        <group name="rows" id="2" dimensionType="groupSizeEncoding">
            <field name="paymentId" id="3" type="int64"/>
            <field name="nameHash" id="4" type="int64" description="of a deposit&apos;s reference, or a withdrawal&apos;s client id"/>
            <field name="termsHash" id="5" type="int64"/>
            <field name="profile" id="6" type="int32" description="0 where a SnapshotPayment follows"/>
        </group>
    </sbe:message>
    <sbe:message name="SnapshotPaymentGaps" id="86" sinceVersion="19" description="Whose payments are forgotten">
        <field name="changeId" id="1" type="int64" description="the newest change of any forgotten payment"/>
        <field name="changedNs" id="2" type="int64"/>
        <group name="rows" id="3" dimensionType="groupSizeEncoding">
            <field name="owners" id="4" type="int64" description="for each of the next 32 participants, a bit for deposits and one for withdrawals"/>
        </group>
    </sbe:message>
    <sbe:message name="SnapshotPayment" id="51" sinceVersion="11" description="Behind SnapshotFundingDays, in the order in which they were made; then, with the changeId 0, forgotten ones that were repeated lately">
        <field name="paymentId" id="1" type="int64" description="never given again, also after a restore"/>
        <field name="changeId" id="2" type="int64" description="of its newest change; ascending over all payments and restores"/>
        <field name="createdNs" id="3" type="int64" description="log time"/>
        <field name="changedNs" id="4" type="int64" description="log time"/>
        <field name="accountId" id="5" type="int64"/>
        <field name="amountMinor" id="6" type="int64" description="&gt; 0, without the fee"/>
        <field name="feeMinor" id="7" type="int64" description="of a withdrawal, which is paid once it is completed"/>
        <field name="participantId" id="8" type="int32" description="whose account it is"/>
        <field name="assetId" id="9" type="int32"/>
        <field name="custodianId" id="10" type="int32" description="who has reported the deposit or taken the withdrawal; -1 before that"/>
        <field name="kind" id="11" type="PaymentKind"/>
        <field name="status" id="12" type="PaymentStatus"/>
        <field name="reference" id="13" type="Reference" description="the custodian&apos;s; may be empty"/>
        <field name="clientId" id="14" type="ClientId" description="of a withdrawal"/>
        <field name="address" id="15" type="Address" description="of a withdrawal"/>
        <field name="tag" id="16" type="AddressTag"/>
        <field name="afterSeq" id="17" type="int64" sinceVersion="14" description="the corporate actions after this event apply to it; 0 for those after its newest change"/>
        <field name="reversedSeq" id="18" type="int64" sinceVersion="14" description="where its credit was taken back; else 0"/>
        <field name="basis" id="19" type="uint8" sinceVersion="14" description="of afterSeq: 0 stated, 1 assumed, 2 guessed, 3 last so far"/>
    </sbe:message>

    <sbe:message name="SnapshotFundingDays" id="52" sinceVersion="11" description="What traders and custodians have moved on their last day, in the order in which the rows were made">
        <group name="rows" id="1" dimensionType="groupSizeEncoding">
            <field name="inMinor" id="2" type="int64"/>
            <field name="outMinor" id="3" type="int64"/>
            <field name="participantId" id="4" type="int32"/>
            <field name="assetId" id="5" type="int32"/>
            <field name="date" id="6" type="int32" description="days since 1970-01-01, UTC"/>
            <field name="requests" id="7" type="int32"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotFeeTiers" id="53" sinceVersion="11" description="Where there are tiers: one record">
        <field name="uncountedTrades" id="2" type="int64" description="trades up to this number count for no tier any more"/>
        <field name="assetId" id="3" type="int32"/>
        <group name="rates" id="4" dimensionType="groupSizeEncoding">
            <field name="volumeMinor" id="5" type="int64" description="from which the tier holds, &gt; 0"/>
            <field name="feeClass" id="6" type="int32"/>
            <field name="makerRate" id="7" type="int32"/>
            <field name="takerRate" id="8" type="int32"/>
            <field name="auctionRate" id="9" type="int32"/>
            <field name="makerRebateRate" id="10" type="int32"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotVolumeDay" id="54" sinceVersion="11" description="The ended days whose trades count for the tiers, oldest first">
        <field name="lastTrade" id="1" type="int64" description="number of its last trade"/>
        <field name="date" id="2" type="int32" description="on which it ended: days since 1970-01-01, UTC"/>
    </sbe:message>

    <sbe:message name="SnapshotVolumeSource" id="55" sinceVersion="11" description="By ascending shard: the sums as of a shard&apos;s last roll">
        <field name="rollNs" id="1" type="int64"/>
        <field name="wholeRollNs" id="2" type="int64" description="of the newest sums that have arrived whole"/>
        <field name="shardId" id="3" type="int32" description="-1 for this one"/>
        <field name="nextParticipantId" id="4" type="int32" description="from whom sums are still to come; -1 for none"/>
    </sbe:message>

    <sbe:message name="SnapshotVolumes" id="56" sinceVersion="11" description="Of the SnapshotVolumeDay or SnapshotVolumeSource before it, or behind SnapshotFeeTiers of the day that is under way: volumes above 0, by ascending participant">
        <group name="rows" id="1" dimensionType="groupSizeEncoding">
            <field name="volumeMinor" id="2" type="int64"/>
            <field name="participantId" id="3" type="int32"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotNextId" id="65" sinceVersion="13" description="A SkipIds whose id has not been given out yet">
        <field name="nextId" id="1" type="int32"/>
        <field name="kind" id="2" type="uint8" description="0 assets, 1 participants, 2 accounts"/>
    </sbe:message>

    <sbe:message name="SnapshotIdentityChecks" id="66" sinceVersion="13" description="Account by account, oldest first: the reports that are remembered">
        <group name="reports" id="1" dimensionType="groupSizeEncoding">
            <field name="referenceHash" id="2" type="int64"/>
            <field name="accountId" id="3" type="int32"/>
            <field name="status" id="4" type="AccountStatus"/>
            <field name="outdated" id="5" type="uint8" description="1 where a repeat changes nothing"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotEventPosition" id="90" description="Where the event stream stood; written by the node, not by the engine">
        <field name="eventSeq" id="1" type="int64"/>
        <field name="eventPosition" id="2" type="int64"/>
    </sbe:message>

    <sbe:message name="SnapshotEnd" id="99" description="Last record: without it, or with other counts or another hash, the snapshot is refused">
        <field name="records" id="1" type="int64" description="before this one"/>
        <field name="hash" id="2" type="uint64" description="of all records before this one"/>
    </sbe:message>
</sbe:messageSchema>
