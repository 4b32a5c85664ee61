<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
 Admin: what an operator session sends, through the same log and under the same clientSeq as orders.
 Every command is answered by an AdminReport.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   xmlns:xi="http://www.w3.org/2001/XInclude"
                   package="io.gavel.schema"
                   id="3"
                   version="24"
                   semanticVersion="1.0"
                   description="Between an operator and the cluster"
                   byteOrder="littleEndian">
    <xi:include href="types.xml"/>

    <sbe:message name="AddInstrument" id="1" description="Answered by AdminReport, resultId the instrumentId">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="tickSize" id="2" type="int64" description="price step: 1/10^12 of the quote asset for one of the base asset, &gt; 0"/>
        <field name="lotSize" id="3" type="int64" description="smallest quantity, in minor units of the base asset, &gt; 0; a tick of a lot is a whole number of minor units of the quote asset"/>
        <field name="baseAssetId" id="4" type="int32" description="what is traded"/>
        <field name="quoteAssetId" id="5" type="int32" description="what it is paid in"/>
        <field name="symbol" id="6" type="Symbol"/>
        <field name="why" id="7" type="Why"/>
        <field name="referencePriceTicks" id="8" type="int64" sinceVersion="24" description="this and the next three are its first collar, as in SetCollar; CollarSet is emitted unless all are 0"/>
        <field name="pauseNs" id="9" type="int64" sinceVersion="24"/>
        <field name="staticBandBps" id="10" type="int32" sinceVersion="24"/>
        <field name="dynamicBandBps" id="11" type="int32" sinceVersion="24"/>
    </sbe:message>

    <sbe:message name="AddParticipant" id="2" description="With the verifier of its password as in RFC 5802 (SCRAM-SHA-256); resultId the participantId">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="iterations" id="2" type="int32"/>
        <field name="role" id="3" type="Role"/>
        <field name="name" id="4" type="Name"/>
        <field name="salt" id="5" type="Salt"/>
        <field name="storedKey" id="6" type="Key"/>
        <field name="serverKey" id="7" type="Key"/>
        <field name="ofParticipantId" id="8" type="int32" description="whose executions a drop copy reader reads; else -1"/>
        <field name="why" id="9" type="Why"/>
    </sbe:message>

    <sbe:message name="AddAccount" id="3" description="resultId the accountId">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="participantId" id="2" type="int32"/>
        <field name="status" id="3" type="AccountStatus" description="PENDING or VERIFIED"/>
        <field name="why" id="4" type="Why"/>
    </sbe:message>

    <sbe:message name="AddAsset" id="4" description="resultId the assetId">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="decimals" id="2" type="uint8" description="0..12: a minor unit is one of it by 10 to this power"/>
        <field name="symbol" id="3" type="Symbol"/>
        <field name="why" id="4" type="Why"/>
    </sbe:message>

    <sbe:message name="AdjustBalance" id="5" description="A deposit (above 0) or a withdrawal, which never touches what is held; resultId the balance after">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="deltaMinor" id="3" type="int64"/>
        <field name="requestKey" id="4" type="int64" description="&gt; 0: done once however often it is sent; 0 for none"/>
        <field name="assetId" id="5" type="int32"/>
        <field name="why" id="6" type="Why"/>
    </sbe:message>

    <sbe:message name="HashState" id="6" description="Emits StateHashed; resultId the hash">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="why" id="2" type="Why"/>
        <field name="background" id="3" type="uint8" sinceVersion="20" description="1 where the nodes hash while trading goes on, and only their status has the result: no StateHashed, resultId 0"/>
    </sbe:message>

    <sbe:message name="CloseDay" id="7" description="Cancels the orders that are good for the day, in slices; resultId how many there are">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="why" id="2" type="Why"/>
    </sbe:message>

    <sbe:message name="SetInstrument" id="8" description="Moves an instrument to a group, or to a class of fees">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="instrumentId" id="2" type="int32"/>
        <field name="groupId" id="3" type="int32" description="0..255; -1 keeps it"/>
        <field name="feeClass" id="4" type="int32" description="0..63; -1 keeps it"/>
        <field name="why" id="5" type="Why"/>
    </sbe:message>

    <sbe:message name="DelistInstrument" id="40" sinceVersion="6" description="Cancels its orders and refuses new ones, for good">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="instrumentId" id="2" type="int32"/>
        <field name="why" id="3" type="Why"/>
    </sbe:message>

    <sbe:message name="SetTickAndLot" id="41" sinceVersion="6" description="Delists an instrument, and lists a successor under its symbol; resultId the successor&apos;s instrumentId">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="tickSize" id="2" type="int64" description="as in AddInstrument"/>
        <field name="lotSize" id="3" type="int64" description="as in AddInstrument"/>
        <field name="instrumentId" id="4" type="int32"/>
        <field name="why" id="5" type="Why"/>
    </sbe:message>

    <sbe:message name="SplitAsset" id="43" sinceVersion="7" description="Gives each holder newShares for oldShares, rounded down to minor units, and cash for the fraction; resultId the actionId">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="requestKey" id="2" type="int64" description="&gt; 0: done once however often it is sent; 0 for none"/>
        <field name="payerAccountId" id="3" type="int64" description="pays for fractions; may be 0 where newShares is a multiple of oldShares"/>
        <field name="cashAmount" id="4" type="int64" description="price of one whole of the asset after the split; 0 for the adjusted last or reference price"/>
        <field name="assetId" id="5" type="int32"/>
        <field name="cashAssetId" id="6" type="int32" description="0 for the quote asset of the asset&apos;s oldest listed instrument"/>
        <field name="newShares" id="7" type="int32" description="1..1000000"/>
        <field name="oldShares" id="8" type="int32" description="1..1000000"/>
        <field name="cashDecimals" id="9" type="uint8" description="0..12: cashAmount is divided by 10 to this power"/>
        <field name="why" id="10" type="Why"/>
    </sbe:message>

    <sbe:message name="PayDividend" id="44" sinceVersion="7" description="Pays each holder but the payer, rounded down to minor units; resultId the actionId">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="requestKey" id="2" type="int64" description="&gt; 0: done once however often it is sent; 0 for none"/>
        <field name="payerAccountId" id="3" type="int64"/>
        <field name="cashAmount" id="4" type="int64" description="for one whole of the asset, &gt; 0"/>
        <field name="assetId" id="5" type="int32"/>
        <field name="cashAssetId" id="6" type="int32" description="0 for the quote asset of the asset&apos;s oldest listed instrument"/>
        <field name="cashDecimals" id="7" type="uint8" description="0..12: cashAmount is divided by 10 to this power"/>
        <field name="why" id="8" type="Why"/>
    </sbe:message>

    <sbe:message name="ChangeSymbol" id="45" sinceVersion="7" description="Renames an asset, and its instruments whose symbol is the asset&apos;s or begins with that and a slash; resultId the actionId">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="requestKey" id="2" type="int64" description="&gt; 0: done once however often it is sent; 0 for none"/>
        <field name="assetId" id="3" type="int32"/>
        <field name="symbol" id="4" type="Symbol"/>
        <field name="why" id="5" type="Why"/>
    </sbe:message>

    <sbe:message name="SetOutsideId" id="47" sinceVersion="9" description="Gives an asset the id by which it is known elsewhere; no other asset may have it">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="assetId" id="2" type="int32"/>
        <field name="outsideId" id="3" type="OutsideId" description="empty takes it away"/>
        <field name="why" id="4" type="Why"/>
    </sbe:message>

    <sbe:message name="SetLei" id="100" sinceVersion="21" description="Sets or removes a participant&apos;s legal entity identifier">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="participantId" id="2" type="int32"/>
        <field name="lei" id="3" type="LegalEntityId"/>
        <field name="why" id="4" type="Why"/>
    </sbe:message>

    <sbe:message name="SetRequiredTerms" id="101" sinceVersion="21" description="Sets which terms a participant&apos;s orders must have; open orders stay">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="participantId" id="2" type="int32"/>
        <field name="requiredTerms" id="3" type="uint8" description="bits from the lowest up: capacity, client, decision maker, executor"/>
        <field name="why" id="4" type="Why"/>
    </sbe:message>

    <sbe:message name="SetDayRoll" id="42" sinceVersion="6" description="When the day ends for instruments without a calendar">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="secondOfDay" id="2" type="int32" description="local time, 0..86399; -1 for never"/>
        <field name="zone" id="3" type="Zone" description="for people; the transitions say what it means"/>
        <field name="why" id="4" type="Why"/>
        <group name="transitions" id="20" dimensionType="groupSizeEncoding" description="as in SetCalendar; not read where days do not roll">
            <field name="atUtcSecond" id="21" type="int64"/>
            <field name="offsetSecond" id="22" type="int32"/>
        </group>
    </sbe:message>

    <sbe:message name="SetCollar" id="9" description="Price collars of an instrument, in basis points of a reference; emits CollarSet">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="referencePriceTicks" id="2" type="int64" description="of the static band until the next auction trades; 0 keeps what there is"/>
        <field name="pauseNs" id="3" type="int64" description="how long the auction lasts that a move beyond the dynamic band begins"/>
        <field name="instrumentId" id="4" type="int32"/>
        <field name="staticBandBps" id="5" type="int32" description="0 for none, else 1..9999"/>
        <field name="dynamicBandBps" id="6" type="int32" description="0 for none, else 1..9999"/>
        <field name="why" id="7" type="Why"/>
    </sbe:message>

    <sbe:message name="SetCalendar" id="10" description="The trading calendar of a group: times are seconds of the local day, ascending">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="groupId" id="2" type="int32" description="0..255"/>
        <field name="preOpenSecond" id="3" type="int32"/>
        <field name="openingAuctionSecond" id="4" type="int32"/>
        <field name="continuousSecond" id="5" type="int32"/>
        <field name="closingAuctionSecond" id="6" type="int32"/>
        <field name="postCloseSecond" id="7" type="int32"/>
        <field name="closedSecond" id="8" type="int32"/>
        <field name="weekdays" id="9" type="uint8" description="bit 0 Monday to bit 6 Sunday"/>
        <field name="zone" id="10" type="Zone" description="for people; the transitions say what it means"/>
        <field name="why" id="11" type="Why"/>
        <group name="transitions" id="20" dimensionType="groupSizeEncoding" description="1..128, ascending: the zone&apos;s offset from each instant on">
            <field name="atUtcSecond" id="21" type="int64" description="since 1970-01-01T00:00Z"/>
            <field name="offsetSecond" id="22" type="int32" description="local less UTC, -64800..64800"/>
        </group>
        <group name="days" id="23" dimensionType="groupSizeEncoding" description="0..512, ascending: dates that are no ordinary trading day">
            <field name="date" id="24" type="int32" description="days since 1970-01-01"/>
            <field name="closingAuctionSecond" id="25" type="int32" description="of a half day; what follows moves with it. 0 for a holiday"/>
            <field name="kind" id="26" type="DayKind"/>
        </group>
    </sbe:message>

    <sbe:message name="SetPhase" id="11" description="Puts a group into a phase now; the next change of its calendar still comes">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="groupId" id="2" type="int32" description="-1 for every group"/>
        <field name="phase" id="3" type="TradingPhase" description="any but HALTED and VOLATILITY_AUCTION"/>
        <field name="why" id="4" type="Why"/>
    </sbe:message>

    <sbe:message name="Halt" id="12" description="No order is taken and nothing trades until it is resumed">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="instrumentId" id="2" type="int32" description="0 for the market"/>
        <field name="why" id="3" type="Why"/>
        <field name="stopKey" id="4" type="int64" sinceVersion="12" description="above 0 where the sender gives this command to every shard, each time with the same key; else 0"/>
    </sbe:message>

    <sbe:message name="ResumeTrading" id="13" description="Ends a halt">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="auctionNs" id="2" type="int64" description="how long an auction lasts before continuous trading; 0 for none"/>
        <field name="instrumentId" id="3" type="int32" description="0 for the market"/>
        <field name="why" id="4" type="Why"/>
        <field name="stopKey" id="5" type="int64" sinceVersion="16" description="as that of Halt"/>
    </sbe:message>

    <sbe:message name="SetLimit" id="14" description="Sets a limit of an account or a participant, for one instrument or for each">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="value" id="2" type="int64" description="quantities in lots, worth in minor units of the quote asset, orders, orders a second; 1 for RESTRICTED; -1 takes the limit away"/>
        <field name="ownerId" id="3" type="int64" description="account or participant"/>
        <field name="instrumentId" id="4" type="int32" description="0 for each instrument; must be 0 for MAX_OPEN_ORDERS and ORDER_RATE"/>
        <field name="burst" id="5" type="int32" description="of ORDER_RATE: orders at once, 1..1000000; else 0"/>
        <field name="scope" id="6" type="Scope" description="ACCOUNT or PARTICIPANT"/>
        <field name="limitType" id="7" type="LimitType"/>
        <field name="why" id="8" type="Why"/>
        <field name="assetId" id="9" type="int32" sinceVersion="24" description="of a notional for each instrument: the quote asset in which it counts, or 0 to take away those of all assets; else 0"/>
    </sbe:message>
    <sbe:message name="SetWorthLimit" id="105" sinceVersion="21" description="Sets a limit of an account or a participant over all instruments of one quote asset">
        <field name="clientSeq" id="1" type="int64"/>
        <field name="valueMinor" id="2" type="int64" description="0 to 2^62; -1 takes the limit away"/>
        <field name="ownerId" id="3" type="int64" description="account or participant"/>
        <field name="assetId" id="4" type="int32" description="the quote asset"/>
        <field name="scope" id="5" type="Scope" description="ACCOUNT or PARTICIPANT"/>
        <field name="worthType" id="6" type="WorthType"/>
        <field name="why" id="7" type="Why"/>
    </sbe:message>

    <sbe:message name="Kill" id="15" description="The kill switch: cancels every order in scope and refuses new ones until it is released">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="ownerId" id="2" type="int64" description="account or participant; 0 for the market"/>
        <field name="scope" id="3" type="Scope"/>
        <field name="why" id="4" type="Why"/>
        <field name="stopKey" id="5" type="int64" sinceVersion="12" description="above 0 where the sender gives this command to every shard, each time with the same key; else 0"/>
    </sbe:message>

    <sbe:message name="Release" id="16" description="Releases a kill switch; what it cancelled stays cancelled">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="ownerId" id="2" type="int64" description="account or participant; 0 for the market"/>
        <field name="scope" id="3" type="Scope"/>
        <field name="why" id="4" type="Why"/>
        <field name="stopKey" id="5" type="int64" sinceVersion="12" description="above 0 where the sender gives this command to every shard, each time with the same key; else 0"/>
    </sbe:message>

    <sbe:message name="SetAccountStatus" id="17" description="Suspending or closing an account cancels its orders; closing is for good">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="status" id="3" type="AccountStatus"/>
        <field name="why" id="4" type="Why"/>
    </sbe:message>

    <sbe:message name="SetFees" id="18" description="Rates in millionths of the notional, 0..100000; an order pays at most what held when it was accepted">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="participantId" id="2" type="int32" description="-1 for those who have no rates of their own"/>
        <field name="feeClass" id="3" type="int32" description="0..63"/>
        <field name="makerRate" id="4" type="int32" description="from version 13, -1 in all three rates removes a participant&apos;s own"/>
        <field name="takerRate" id="5" type="int32"/>
        <field name="auctionRate" id="6" type="int32"/>
        <field name="why" id="7" type="Why"/>
        <field name="makerRebateRate" id="8" type="int32" sinceVersion="11" description="that a maker earns, up to the taker&apos;s fee of the trade; makerRate is 0 then"/>
    </sbe:message>

    <sbe:message name="SetFeeAccount" id="19" description="The account that fees go to">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="why" id="3" type="Why"/>
    </sbe:message>

    <sbe:message name="Transfer" id="20" description="What is available, from one account to another; resultId the sender&apos;s balance after">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="fromAccountId" id="2" type="int64"/>
        <field name="toAccountId" id="3" type="int64"/>
        <field name="amountMinor" id="4" type="int64" description="&gt; 0"/>
        <field name="requestKey" id="5" type="int64" description="&gt; 0: done once however often it is sent; 0 for none"/>
        <field name="assetId" id="6" type="int32"/>
        <field name="why" id="7" type="Why"/>
    </sbe:message>

    <sbe:message name="BustTrade" id="22" description="Reverses a trade in the ledger, fees included; resultId the matchId">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="matchId" id="2" type="int64"/>
        <field name="why" id="3" type="Why"/>
        <field name="instrumentId" id="4" type="int32" sinceVersion="10" description="the trade must be of its symbol; 0 for any"/>
    </sbe:message>

    <sbe:message name="CorrectTrade" id="23" description="Gives a trade another price or a lower quantity; resultId the matchId">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="matchId" id="2" type="int64"/>
        <field name="priceTicks" id="3" type="int64"/>
        <field name="quantityLots" id="4" type="int64" description="1..what it has"/>
        <field name="why" id="5" type="Why"/>
        <field name="tickSize" id="6" type="int64" sinceVersion="6" description="in which priceTicks counts; 0 for the trade&apos;s own, where its symbol has had one instrument"/>
        <field name="lotSize" id="7" type="int64" sinceVersion="6" description="in which quantityLots counts; given together with tickSize"/>
        <field name="instrumentId" id="8" type="int32" sinceVersion="10" description="the trade must be of its symbol; 0 for any"/>
    </sbe:message>

    <sbe:message name="CancelOrders" id="24" description="Cancels the orders that fit, of anybody; resultId 1 where some are still being cancelled, else 0">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="participantId" id="2" type="int32" description="-1 for all"/>
        <field name="instrumentId" id="3" type="int32" description="0 for all"/>
        <field name="accountId" id="4" type="int64" description="0 for all"/>
        <field name="side" id="5" type="Side" description="the null value for both"/>
        <field name="why" id="6" type="Why"/>
    </sbe:message>

    <sbe:message name="ActivateBehaviour" id="25" description="The state machine follows new rules from here on; resultId the behaviour version">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="behaviourVersion" id="2" type="int32" description="the one after the one that holds"/>
        <field name="knownUpTo" id="3" type="int32" description="the newest version that the build of every node can execute, as the nodes&apos; statuses say"/>
        <field name="why" id="4" type="Why"/>
    </sbe:message>

    <sbe:message name="TakeSnapshot" id="26" description="Has the leader begin a snapshot on every node; answered before it is complete">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="why" id="2" type="Why"/>
    </sbe:message>

    <sbe:message name="AddApiKey" id="27" description="A key by which gateways know a trader&apos;s programs; an operator may add it, and the trader himself">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="keyId" id="2" type="Name"/>
        <field name="participantId" id="3" type="int32" description="whose it is"/>
        <field name="kind" id="4" type="KeyKind"/>
        <field name="rights" id="5" type="KeyRights"/>
        <field name="expireTimeNs" id="6" type="int64" description="log time; 0 for never"/>
        <field name="addresses" id="7" type="Addresses"/>
        <field name="credential" id="8" type="Credential"/>
        <field name="why" id="9" type="Why"/>
        <field name="mayWithdraw" id="10" type="uint8" sinceVersion="11" description="1 gives it the right to withdraw"/>
    </sbe:message>

    <sbe:message name="RevokeApiKey" id="28" description="For good: its id is free again">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="keyId" id="2" type="Name"/>
        <field name="why" id="3" type="Why"/>
    </sbe:message>

    <sbe:message name="SetStrict" id="29" sinceVersion="3" description="Whether nodes refuse callers that do not prove who they are, as those of release 113992e2 do not">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="strict" id="2" type="uint8" description="1 refuses them, 0 serves them"/>
        <field name="why" id="3" type="Why"/>
    </sbe:message>

    <sbe:message name="SetCapacity" id="35" sinceVersion="6" description="How much memory the state may take on each node">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="capacityBytes" id="2" type="int64"/>
        <field name="why" id="3" type="Why"/>
    </sbe:message>

    <sbe:message name="NodeNotice" id="36" sinceVersion="6" description="What the leader says of its machine; it puts this into the log under any session, drops a client&apos;s, and nothing answers it">
        <field name="clientSeq" id="1" type="int64" description="-1"/>
        <field name="capacityMaxBytes" id="2" type="int64" description="the most that its heap can hold"/>
        <field name="firstCapacityBytes" id="3" type="int64" description="for a venue that has no capacity yet"/>
        <field name="diskFull" id="4" type="uint8" description="1 while its disk is nearly full"/>
        <field name="restoreNumber" id="5" type="int32" sinceVersion="14" description="of the restore that made its files; 0 for none"/>
    </sbe:message>

    <sbe:message name="ThrottledCommands" id="37" sinceVersion="24" description="Stands for consecutive commands of a session that the leader has kept out of the log. Each uses its clientSeq up, and is answered by a CommandReject. The leader makes it, and drops a client&apos;s">
        <field name="clientSeq" id="1" type="int64" description="of the first command"/>
        <group name="owners" id="2" dimensionType="groupSizeEncoding">
            <field name="participantId" id="3" type="int32" description="the sender, or a trader for whom a gateway has sent"/>
            <field name="commands" id="4" type="int32" description="how many of them are his"/>
        </group>
    </sbe:message>

    <sbe:message name="CommandBatch" id="46" sinceVersion="8" description="New orders, cancels and replaces of a session in one entry of the log. Each follows whole, behind its length as a uint8. The leader makes it, and drops a client&apos;s">
        <field name="count" id="1" type="uint16" description="of the commands"/>
    </sbe:message>

    <sbe:message name="SetPassword" id="30" sinceVersion="3" description="One&apos;s own, or anybody&apos;s by an operator; ends the participant&apos;s other sessions">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="participantId" id="2" type="int32"/>
        <field name="iterations" id="3" type="int32"/>
        <field name="salt" id="4" type="Salt"/>
        <field name="storedKey" id="5" type="Key"/>
        <field name="serverKey" id="6" type="Key"/>
        <field name="why" id="7" type="Why"/>
    </sbe:message>

    <sbe:message name="SetLogon" id="94" sinceVersion="21" description="Says how a participant logs on">
        <field name="clientSeq" id="1" type="int64"/>
        <field name="participantId" id="2" type="int32"/>
        <field name="kind" id="3" type="LogonKind"/>
        <field name="factorId" id="4" type="int64" description="only in a copy"/>
        <field name="subject" id="5" type="Name" description="only in a copy"/>
        <field name="why" id="6" type="Why"/>
    </sbe:message>

    <sbe:message name="SetFactor" id="95" sinceVersion="21" description="A console notes an enrolment, or an operator resets that of somebody else">
        <field name="clientSeq" id="1" type="int64"/>
        <field name="participantId" id="2" type="int32"/>
        <field name="expectedId" id="3" type="int64" description="the factorId until now"/>
        <field name="factorId" id="4" type="int64" description="0 for none"/>
        <field name="why" id="5" type="Why"/>
    </sbe:message>

    <sbe:message name="AdmitStaff" id="96" sinceVersion="21" description="A console adds a person of the identity provider, or sets his role; resultId the participant">
        <field name="clientSeq" id="1" type="int64"/>
        <field name="name" id="2" type="Name" description="for a new one"/>
        <field name="subject" id="3" type="Name" description="a hash of what the provider knows him by"/>
        <field name="role" id="4" type="Role"/>
        <field name="salt" id="5" type="Salt" description="for a new one"/>
        <field name="why" id="6" type="Why"/>
    </sbe:message>

    <sbe:message name="GrantPass" id="97" sinceVersion="21" description="A console gives, renews or ends a temporary password on one shard; resultId 0 for a renewal, else 1">
        <field name="clientSeq" id="1" type="int64"/>
        <field name="participantId" id="2" type="int32"/>
        <field name="durationNs" id="3" type="int64" description="up to 1 h; 0 ends it"/>
        <field name="factorId" id="4" type="int64" description="as the console has checked it"/>
        <field name="role" id="5" type="Role" description="as the console has checked it"/>
        <field name="salt" id="6" type="Salt" description="that of his password"/>
        <field name="storedKey" id="7" type="Key"/>
        <field name="why" id="8" type="Why"/>
    </sbe:message>

    <sbe:message name="SetStaffDemand" id="98" sinceVersion="21" description="Whether all people on the staff need a pass">
        <field name="clientSeq" id="1" type="int64"/>
        <field name="demanded" id="2" type="uint8"/>
        <field name="why" id="3" type="Why"/>
    </sbe:message>

    <sbe:message name="SetTwoPersonControl" id="120" sinceVersion="23" description="Whether a command of staff that moves money or gives access waits until a second person sends it too">
        <field name="clientSeq" id="1" type="int64"/>
        <field name="on" id="2" type="uint8"/>
        <field name="why" id="3" type="Why"/>
    </sbe:message>

    <sbe:message name="DropProposal" id="121" sinceVersion="23" description="Nobody can confirm it any more">
        <field name="clientSeq" id="1" type="int64"/>
        <field name="proposalId" id="2" type="int64"/>
        <field name="why" id="3" type="Why"/>
    </sbe:message>

    <sbe:message name="DisableParticipant" id="31" sinceVersion="3" description="Ends its sessions, revokes its API keys, cancels its orders and refuses its logons">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="participantId" id="2" type="int32"/>
        <field name="why" id="3" type="Why"/>
    </sbe:message>

    <sbe:message name="EnableParticipant" id="32" sinceVersion="3" description="It may log on again">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="participantId" id="2" type="int32"/>
        <field name="why" id="3" type="Why"/>
    </sbe:message>

    <sbe:message name="SetRole" id="33" sinceVersion="3" description="Ends the participant&apos;s other sessions, and what the new role may not have">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="participantId" id="2" type="int32"/>
        <field name="role" id="3" type="Role"/>
        <field name="ofParticipantId" id="4" type="int32" description="whose executions a drop copy reader reads; else -1"/>
        <field name="why" id="5" type="Why"/>
    </sbe:message>

    <sbe:message name="ResealApiKey" id="34" sinceVersion="3" description="The same secret, sealed for another master key">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="keyId" id="2" type="Name"/>
        <field name="replaced" id="3" type="Credential" description="what the key has now"/>
        <field name="credential" id="4" type="Credential"/>
        <field name="why" id="5" type="Why"/>
    </sbe:message>

    <sbe:message name="AddShard" id="48" sinceVersion="10" description="Makes an empty cluster a shard, or gives a shard other members; resultId the shardId">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="venueId" id="2" type="int64" description="of that cluster"/>
        <field name="slotRanges" id="3" type="int32" description="1..15: each has room for 1,048,576 open orders"/>
        <field name="members" id="4" type="MemberList"/>
        <field name="why" id="5" type="Why"/>
    </sbe:message>

    <sbe:message name="RemoveShard" id="49" sinceVersion="10" description="Takes AddShard back, while the shard is not filled yet">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="why" id="2" type="Why"/>
    </sbe:message>

    <sbe:message name="MoveAsset" id="50" sinceVersion="10" description="Gives an asset and its instruments another shard; resultId the moveId, or 0 where nothing had to move">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="assetId" id="2" type="int32"/>
        <field name="shardId" id="3" type="int32"/>
        <field name="why" id="4" type="Why"/>
        <field name="whole" id="30" type="uint8" sinceVersion="16" description="in a copy: 1 where shard 0 began the move under behaviour 15 or later"/>
        <field name="visit" id="40" type="uint8" sinceVersion="19" description="1 where it comes only for a corporate action, and is to move back"/>
    </sbe:message>

    <sbe:message name="SettleDebt" id="51" sinceVersion="10" description="Pays as much of a debt on this shard as is available there; resultId what is left of it">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="assetId" id="3" type="int32"/>
        <field name="why" id="4" type="Why"/>
        <field name="payerAccountId" id="5" type="int64" sinceVersion="13" description="another trader&apos;s or the venue&apos;s, which pays the account&apos;s whole debt; 0 for none"/>
        <field name="writeOff" id="6" type="uint8" sinceVersion="13" description="1 to end the account&apos;s whole debt without a payer"/>
        <field name="endHold" id="7" type="uint8" sinceVersion="16" description="1 only to end the holds for this balance&apos;s payments that wait for booking"/>
    </sbe:message>

    <sbe:message name="SetHome" id="52" sinceVersion="10" description="Only as a copy: the shard of an asset">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="assetId" id="2" type="int32"/>
        <field name="shardId" id="3" type="int32"/>
        <field name="formerShards" id="4" type="int32" description="bit n is set where shard n was its home"/>
        <field name="why" id="5" type="Why"/>
    </sbe:message>

    <sbe:message name="SetSwitch" id="53" sinceVersion="10" description="Only as a copy: a kill switch as shard 0 has it">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="ownerId" id="2" type="int32"/>
        <field name="scope" id="3" type="Scope"/>
        <field name="engagedBy" id="4" type="uint8" description="1 an operator or a risk officer, 2 the trader, 3 both"/>
        <field name="why" id="5" type="Why"/>
        <field name="stopKey" id="6" type="int64" sinceVersion="12" description="of the Kill or Release that it comes from"/>
        <field name="holder" id="7" type="uint8" sinceVersion="16" description="the one bit of engagedBy that it sets; 0 for both"/>
    </sbe:message>

    <sbe:message name="EndMove" id="54" sinceVersion="10" description="Only as a copy: the asset has arrived, or the new shard is filled">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="why" id="2" type="Why"/>
    </sbe:message>

    <sbe:message name="SetLastPrice" id="55" sinceVersion="10" description="Only as a copy: of an instrument that moves">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="priceTicks" id="2" type="int64"/>
        <field name="instrumentId" id="3" type="int32"/>
        <field name="why" id="4" type="Why"/>
    </sbe:message>

    <sbe:message name="TakeOverTrading" id="90" sinceVersion="16" description="Only as a copy: the statistics, pause and newest ids of an instrument that moves">
        <field name="clientSeq" id="1" type="int64"/>
        <field name="openTicks" id="2" type="int64"/>
        <field name="highTicks" id="3" type="int64"/>
        <field name="lowTicks" id="4" type="int64"/>
        <field name="closeTicks" id="5" type="int64"/>
        <field name="volumeLots" id="6" type="int64"/>
        <field name="turnoverHigh" id="7" type="int64"/>
        <field name="turnoverLow" id="8" type="int64"/>
        <field name="tradeCount" id="9" type="int64"/>
        <field name="pausedUntilNs" id="10" type="int64"/>
        <field name="lastMatchId" id="11" type="int64"/>
        <field name="lastActionId" id="12" type="int64"/>
        <field name="instrumentId" id="13" type="int32"/>
        <field name="tradingDate" id="14" type="int32"/>
        <field name="why" id="15" type="Why"/>
    </sbe:message>

    <sbe:message name="TakeOverTraded" id="91" sinceVersion="16" description="Only as a copy: what an owner has traded today in an instrument that moves">
        <field name="clientSeq" id="1" type="int64"/>
        <field name="lots" id="2" type="int64"/>
        <field name="notionalMinor" id="3" type="int64"/>
        <field name="ownerId" id="4" type="int32"/>
        <field name="instrumentId" id="5" type="int32"/>
        <field name="scope" id="6" type="Scope"/>
        <field name="why" id="7" type="Why"/>
    </sbe:message>

    <sbe:message name="TakeOverTimers" id="110" sinceVersion="18" description="Only as a copy: connection timers of shard 0, for a shard that is about to get its first asset">
        <field name="clientSeq" id="1" type="int64"/>
        <field name="shardId" id="2" type="int32" description="the other shards skip it"/>
        <field name="why" id="3" type="Why"/>
        <group name="timers" id="4" dimensionType="groupSizeEncoding">
            <field name="durationNs" id="5" type="int64"/>
            <field name="deadlineNs" id="6" type="int64" description="of a dead man&apos;s timer; 0 for cancel on disconnect"/>
            <field name="participantId" id="7" type="int32"/>
            <field name="connectionId" id="8" type="int32" description="-1 for the timer that gateways set for a trader"/>
        </group>
    </sbe:message>

    <sbe:message name="TakeOverHistory" id="111" sinceVersion="18" description="Only as a copy: what has happened without this shard">
        <field name="clientSeq" id="1" type="int64"/>
        <field name="actionId" id="2" type="int64" description="a corporate action that an order in the asset must know of; 0 for none"/>
        <field name="assetId" id="3" type="int32"/>
        <field name="tradingDate" id="4" type="int32" description="a date that has begun, in days since 1970-01-01; 0 for none"/>
        <field name="why" id="5" type="Why"/>
    </sbe:message>

    <sbe:message name="SetLease" id="112" sinceVersion="19" description="How long a shard trades without word from every other one; resultId that time in milliseconds">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="durationNs" id="2" type="int64" description="5 s to 1 h; 0 for no limit"/>
        <field name="why" id="3" type="Why"/>
    </sbe:message>

    <sbe:message name="LiftLease" id="113" sinceVersion="19" description="Lets this shard trade without its lease, until that is next renewed">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="why" id="2" type="Why"/>
    </sbe:message>

    <sbe:message name="OpenVenue" id="114" sinceVersion="23" description="Opens this shard, or a venue without shards, after a restore that has left it closed">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="why" id="2" type="Why"/>
    </sbe:message>

    <sbe:message name="EndRestoreReview" id="115" sinceVersion="23" description="Says that the restrictions which a restore of this shard has lost are repeated">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="why" id="2" type="Why"/>
    </sbe:message>

    <sbe:message name="TakeOverIds" id="92" sinceVersion="16" description="Only as a copy: hashes of client order ids that were used today on the source of a move">
        <field name="clientSeq" id="1" type="int64"/>
        <field name="why" id="2" type="Why"/>
        <group name="entries" id="3" dimensionType="groupSizeEncoding">
            <field name="key" id="4" type="int64"/>
            <field name="bits" id="5" type="int64"/>
        </group>
    </sbe:message>

    <sbe:message name="TakeOverRequest" id="93" sinceVersion="17" description="Only as a copy: a request with a key that the source of a move knows as done">
        <field name="clientSeq" id="1" type="int64"/>
        <field name="movedKey" id="2" type="int64" description="a hash of the sender, the key and the digest"/>
        <field name="digest" id="3" type="int64"/>
        <field name="resultId" id="4" type="int64"/>
        <field name="why" id="5" type="Why"/>
    </sbe:message>

    <sbe:message name="SetFundingTerms" id="56" sinceVersion="11" description="Who the custodian of an asset is, and what holds for its withdrawals">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="minimumMinor" id="2" type="int64" description="of a withdrawal"/>
        <field name="feeMinor" id="3" type="int64" description="of each withdrawal, which the trader pays on top"/>
        <field name="dayLimitMinor" id="4" type="int64" description="of a trader&apos;s withdrawals in a day of UTC; -1 for none"/>
        <field name="approvalAboveMinor" id="5" type="int64" description="a withdrawal needs approval where the trader&apos;s of that day exceed this with it; -1 for never"/>
        <field name="destinationWaitNs" id="6" type="int64" description="from the registration of a destination to its first withdrawal"/>
        <field name="custodianDayLimitMinor" id="7" type="int64" description="of what the custodian credits in a day of UTC, and again of what it takes and reverses; -1 for none"/>
        <field name="assetId" id="8" type="int32"/>
        <field name="custodianId" id="9" type="int32" description="the participant; -1 for none, which stops new withdrawals"/>
        <field name="why" id="10" type="Why"/>
        <field name="beginsControl" id="11" type="uint8" sinceVersion="24" description="1 where terms that name a custodian turn two-person control on, unless it is"/>
    </sbe:message>

    <sbe:message name="AddDestination" id="57" sinceVersion="11" description="Registers where the sender may withdraw to; resultId the log time of the registration, also of an earlier one">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="assetId" id="2" type="int32"/>
        <field name="address" id="3" type="Address"/>
        <field name="tag" id="4" type="AddressTag"/>
        <field name="keyId" id="5" type="Name" description="of the sender&apos;s, with the right to withdraw"/>
        <field name="why" id="6" type="Why"/>
    </sbe:message>

    <sbe:message name="RemoveDestination" id="58" sinceVersion="11" description="Withdrawals to it that are not taken yet can&apos;t be taken any more">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="participantId" id="2" type="int32" description="the sender, or any for an operator or a risk officer"/>
        <field name="assetId" id="3" type="int32"/>
        <field name="address" id="4" type="Address"/>
        <field name="tag" id="5" type="AddressTag"/>
        <field name="why" id="6" type="Why"/>
    </sbe:message>

    <sbe:message name="RequestWithdrawal" id="59" sinceVersion="11" description="Holds the amount and the fee on an account of the sender&apos;s; resultId the paymentId">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="amountMinor" id="3" type="int64" description="that the destination gets"/>
        <field name="assetId" id="4" type="int32"/>
        <field name="address" id="5" type="Address"/>
        <field name="tag" id="6" type="AddressTag"/>
        <field name="clientId" id="7" type="ClientId" description="done once however often it is sent"/>
        <field name="keyId" id="8" type="Name" description="of the sender&apos;s, with the right to withdraw"/>
        <field name="why" id="9" type="Why"/>
        <field name="feeIncluded" id="10" type="uint8" sinceVersion="14" description="1 if the fee comes out of the amount, so that the destination gets less"/>
    </sbe:message>

    <sbe:message name="CancelWithdrawal" id="60" sinceVersion="11" description="One of the sender&apos;s that is not taken yet; resultId the paymentId">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="paymentId" id="2" type="int64"/>
        <field name="why" id="3" type="Why"/>
    </sbe:message>

    <sbe:message name="DecideWithdrawal" id="61" sinceVersion="11" description="Approves somebody else&apos;s withdrawal, or declines one that is not taken yet; resultId the paymentId">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="paymentId" id="2" type="int64"/>
        <field name="approved" id="3" type="uint8" description="1 approves, 0 declines"/>
        <field name="why" id="4" type="Why"/>
    </sbe:message>

    <sbe:message name="ReportWithdrawal" id="62" sinceVersion="11" description="The custodian takes a withdrawal before it pays, and then completes or fails it; safe to repeat; resultId the paymentId">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="paymentId" id="2" type="int64"/>
        <field name="status" id="3" type="PaymentStatus" description="TAKEN, COMPLETED or FAILED"/>
        <field name="reference" id="4" type="Reference" description="the custodian&apos;s own, which COMPLETED needs"/>
        <field name="why" id="5" type="Why"/>
        <field name="assetVersion" id="6" type="int32" sinceVersion="13" description="for COMPLETED: as the funding terms gave it when the payment was made; 0 for not given"/>
    </sbe:message>

    <sbe:message name="RestateWithdrawal" id="63" sinceVersion="11" description="After a restore: a withdrawal that the custodian has taken, as its own list has it; safe to repeat; resultId the paymentId">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="paymentId" id="2" type="int64"/>
        <field name="accountId" id="3" type="int64"/>
        <field name="amountMinor" id="4" type="int64"/>
        <field name="feeMinor" id="5" type="int64"/>
        <field name="assetId" id="6" type="int32"/>
        <field name="address" id="7" type="Address"/>
        <field name="tag" id="8" type="AddressTag"/>
        <field name="clientId" id="9" type="ClientId"/>
        <field name="status" id="10" type="PaymentStatus" description="TAKEN, COMPLETED or FAILED; from behaviour 12 also DECLINED, by an operator"/>
        <field name="reference" id="11" type="Reference"/>
        <field name="trader" id="12" type="Name" description="whose account it must be; empty for anybody&apos;s"/>
        <field name="why" id="13" type="Why"/>
        <field name="custodianId" id="14" type="int32" sinceVersion="13" description="for whom an operator stands in; -1 for staff itself; 0 for the asset&apos;s custodian"/>
        <field name="assetVersion" id="15" type="int32" sinceVersion="13" description="as the funding terms gave it when the payment was made; 0 for not given; under a former symbol, -2 less the number of the asset&apos;s actions before it"/>
    </sbe:message>

    <sbe:message name="ReportDeposit" id="64" sinceVersion="11" description="Safe to repeat for good, and in any order, as a deposit never goes back to an earlier status; resultId the paymentId">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="amountMinor" id="3" type="int64" description="&gt; 0"/>
        <field name="assetId" id="4" type="int32"/>
        <field name="status" id="5" type="PaymentStatus" description="PENDING, CREDITED or REVERSED"/>
        <field name="reference" id="6" type="Reference" description="names the deposit among those of its asset and, from behaviour 12, of its custodian"/>
        <field name="trader" id="7" type="Name" description="whose account it must be; empty for anybody&apos;s"/>
        <field name="why" id="8" type="Why"/>
        <field name="custodianId" id="9" type="int32" sinceVersion="13" description="for whom an operator stands in; -1 for staff itself; 0 for the asset&apos;s custodian"/>
        <field name="assetVersion" id="10" type="int32" sinceVersion="13" description="as the funding terms gave it when the payment was made; 0 for not given; under a former symbol, -2 less the number of the asset&apos;s actions before it"/>
    </sbe:message>

    <sbe:message name="EndReconciliation" id="65" sinceVersion="11" description="The custodian has restated all withdrawals of an asset, so they may go on">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="assetId" id="2" type="int32"/>
        <field name="epoch" id="3" type="int32" description="as the funding terms gave it before the first was restated"/>
        <field name="why" id="4" type="Why"/>
        <field name="custodianId" id="5" type="int32" sinceVersion="13" description="whose part an operator ends; -1 for that of staff; 0 for everybody&apos;s"/>
    </sbe:message>

    <sbe:message name="PlacePayment" id="79" sinceVersion="14" description="Says where a payment belongs among the corporate actions, and corrects the balances; safe to repeat; resultId the paymentId">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="paymentId" id="2" type="int64"/>
        <field name="beforeActionId" id="3" type="int64" description="the first action of the asset after the payment; 0 for none so far"/>
        <field name="assetId" id="4" type="int32" description="its own, or one that has had the same symbol"/>
        <field name="why" id="5" type="Why"/>
    </sbe:message>

    <sbe:message name="OnboardTrader" id="66" sinceVersion="11" description="Adds a trader without a password, an account and an API key; safe to repeat; resultId the participantId in the upper 32 bits, and the accountId in the lower">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="name" id="2" type="Name" description="no personal data"/>
        <field name="salt" id="3" type="Salt" description="random"/>
        <field name="serverKey" id="4" type="Key" description="random"/>
        <field name="keyId" id="5" type="Name"/>
        <field name="kind" id="6" type="KeyKind"/>
        <field name="rights" id="7" type="KeyRights"/>
        <field name="expireTimeNs" id="8" type="int64" description="log time; 0 for never"/>
        <field name="addresses" id="9" type="Addresses"/>
        <field name="credential" id="10" type="Credential"/>
        <field name="mayWithdraw" id="11" type="uint8" description="1 gives the key the right to withdraw"/>
        <field name="why" id="12" type="Why"/>
    </sbe:message>

    <sbe:message name="ReportIdentityCheck" id="67" sinceVersion="11" description="Sets the status of an onboarded trader&apos;s account, unless it is suspended or closed; safe to repeat">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="status" id="3" type="AccountStatus" description="PENDING, VERIFIED or SUSPENDED"/>
        <field name="reference" id="4" type="Reference" description="of the check; no personal data"/>
        <field name="why" id="5" type="Why"/>
    </sbe:message>

    <sbe:message name="SetFeeTiers" id="68" sinceVersion="11" description="Replaces the tiers: lower rates for participants who have traded much in 30 days">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="assetId" id="2" type="int32" description="trades that are paid in it count; 0 without rows"/>
        <field name="why" id="3" type="Why"/>
        <group name="rates" id="4" dimensionType="groupSizeEncoding" description="0..128, by ascending volume and class; a class that a tier lacks has the rates of the tier below">
            <field name="volumeMinor" id="5" type="int64" description="from which the tier holds, &gt; 0"/>
            <field name="feeClass" id="6" type="int32"/>
            <field name="makerRate" id="7" type="int32"/>
            <field name="takerRate" id="8" type="int32"/>
            <field name="auctionRate" id="9" type="int32"/>
            <field name="makerRebateRate" id="10" type="int32"/>
        </group>
    </sbe:message>

    <sbe:message name="SkipIds" id="75" sinceVersion="13" description="Only as a copy: shard 0 has skipped ids after a restore">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="nextId" id="2" type="int32"/>
        <field name="kind" id="3" type="uint8" description="0 assets, 1 participants, 2 accounts, 3 instruments"/>
        <field name="why" id="4" type="Why"/>
    </sbe:message>

    <sbe:message name="DefineFixSession" id="122" sinceVersion="24" description="Adds a FIX session, or replaces its definition. Its owner and journal stay">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="compId" id="2" type="Name"/>
        <field name="participantId" id="3" type="int32" description="a trader"/>
        <field name="why" id="4" type="Why"/>
        <data name="definition" id="5" type="varBytes" description="1 to 4,096 bytes, which only gateways read"/>
    </sbe:message>

    <sbe:message name="RemoveFixSession" id="123" sinceVersion="24" description="Empties the definition of a FIX session. Its owner and journal stay">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="compId" id="2" type="Name"/>
        <field name="why" id="3" type="Why"/>
    </sbe:message>

    <sbe:message name="AdoptFixSession" id="124" sinceVersion="24" description="A gateway adds a FIX session from its own file, unless the venue has ever had that CompID">
        <field name="clientSeq" id="1" type="int64" description="contiguous per connection, from 1; the identity of the command"/>
        <field name="compId" id="2" type="Name"/>
        <field name="participantId" id="3" type="int32" description="a trader"/>
        <field name="why" id="4" type="Why"/>
        <data name="definition" id="5" type="varBytes" description="1 to 4,096 bytes, which only gateways read"/>
    </sbe:message>
</sbe:messageSchema>
