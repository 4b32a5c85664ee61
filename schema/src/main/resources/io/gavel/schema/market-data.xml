<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
 Market data: what a gateway sends to the clients of its stream that ask for SBE.
 Prices are in ticks, quantities in lots, and averages in 1/10,000 of a tick of the instrument; a price of 0 is none.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   xmlns:xi="http://www.w3.org/2001/XInclude"
                   package="io.gavel.schema"
                   id="5"
                   version="1"
                   semanticVersion="1.0"
                   description="From a gateway to the clients of its stream"
                   byteOrder="littleEndian">
    <xi:include href="types.xml"/>
    <types>
        <enum name="MarketDataChannel" encodingType="uint8">
            <validValue name="BOOK_L1">1</validValue>
            <validValue name="BOOK_L2">2</validValue>
            <validValue name="BOOK_L3">3</validValue>
            <validValue name="TRADES">4</validValue>
            <validValue name="AUCTIONS">5</validValue>
            <validValue name="STATUS">6</validValue>
            <validValue name="STATISTICS">7</validValue>
            <validValue name="CANDLES_SECOND">8</validValue>
            <validValue name="CANDLES_MINUTE">9</validValue>
            <validValue name="CANDLES_FIVE_MINUTES">10</validValue>
            <validValue name="CANDLES_QUARTER_HOUR">11</validValue>
            <validValue name="CANDLES_HOUR">12</validValue>
            <validValue name="CANDLES_DAY">13</validValue>
            <validValue name="CANDLES_WEEK">14</validValue>
            <validValue name="CANDLES_MONTH">15</validValue>
            <validValue name="AVERAGE_MINUTE">16</validValue>
            <validValue name="AVERAGE_FIVE_MINUTES">17</validValue>
            <validValue name="AVERAGE_QUARTER_HOUR">18</validValue>
        </enum>
        <enum name="MarketDataType" encodingType="uint8" description="What a message of a channel is">
            <validValue name="SNAPSHOT">1</validValue>
            <validValue name="UPDATE">2</validValue>
            <validValue name="TRADE">3</validValue>
            <validValue name="BUST">4</validValue>
            <validValue name="CORRECTION">5</validValue>
            <validValue name="AUCTION">6</validValue>
        </enum>
        <enum name="GatewayState" encodingType="uint8" description="How a gateway follows the venue">
            <validValue name="CATCHING_UP">1</validValue>
            <validValue name="LIVE">2</validValue>
            <validValue name="DISCONNECTED">3</validValue>
        </enum>
        <composite name="StreamHead" description="Where a message of a channel belongs">
            <type name="epoch" primitiveType="int64" description="the numbering that seq belongs to"/>
            <type name="seq" primitiveType="int64" description="one more than in the message before; a snapshot has that of the last change in it"/>
            <type name="eventSeq" primitiveType="int64" description="the last event in it that concerned the symbol"/>
            <type name="timeNs" primitiveType="int64" description="log time of that event"/>
            <ref name="channel" type="MarketDataChannel"/>
            <ref name="type" type="MarketDataType"/>
            <ref name="symbol" type="Symbol"/>
        </composite>
    </types>

    <sbe:message name="BestPrices" id="1" description="book.l1">
        <field name="head" id="1" type="StreamHead"/>
        <field name="bidTicks" id="2" type="int64"/>
        <field name="bidSizeLots" id="3" type="int64"/>
        <field name="askTicks" id="4" type="int64"/>
        <field name="askSizeLots" id="5" type="int64"/>
        <field name="lastTicks" id="6" type="int64" description="of the last trade"/>
        <field name="lastSizeLots" id="7" type="int64"/>
    </sbe:message>

    <sbe:message name="BookLevels" id="2" description="book.l2: the levels that changed, of a snapshot all; bids first, best first">
        <field name="head" id="1" type="StreamHead"/>
        <field name="checksum" id="2" type="uint32"/>
        <group name="levels" id="3" dimensionType="groupSizeEncoding">
            <field name="priceTicks" id="4" type="int64"/>
            <field name="quantityLots" id="5" type="int64" description="0: the level is gone, or no longer among the best"/>
            <field name="orders" id="6" type="int32"/>
            <field name="side" id="7" type="Side"/>
        </group>
    </sbe:message>

    <sbe:message name="BookOrders" id="3" description="book.l3: the orders that changed, of a snapshot all; bids first, in priority">
        <field name="head" id="1" type="StreamHead"/>
        <field name="checksum" id="2" type="uint32"/>
        <field name="isContinued" id="3" type="uint8" description="1 where the next message goes on with more orders, under the same seq"/>
        <group name="orders" id="4" dimensionType="groupSizeEncoding">
            <field name="priceTicks" id="5" type="int64"/>
            <field name="quantityLots" id="6" type="int64" description="0: the order is gone"/>
            <field name="orderId" id="7" type="int64"/>
            <field name="side" id="8" type="Side"/>
        </group>
    </sbe:message>

    <sbe:message name="PublicTrades" id="4" description="trades: one that was made, of a snapshot the newest, newest first">
        <field name="head" id="1" type="StreamHead"/>
        <group name="trades" id="2" dimensionType="groupSizeEncoding">
            <field name="matchId" id="3" type="int64"/>
            <field name="priceTicks" id="4" type="int64"/>
            <field name="quantityLots" id="5" type="int64"/>
            <field name="timeNs" id="6" type="int64"/>
            <field name="aggressorSide" id="7" type="Side" description="null in an auction"/>
            <field name="busted" id="8" type="uint8" description="1 where it is void"/>
            <field name="corrected" id="9" type="uint8" description="1 where price or quantity were changed"/>
        </group>
    </sbe:message>

    <sbe:message name="PublicTradeChanged" id="5" description="trades: a bust or a correction">
        <field name="head" id="1" type="StreamHead"/>
        <field name="matchId" id="2" type="int64"/>
        <field name="oldPriceTicks" id="3" type="int64"/>
        <field name="oldQuantityLots" id="4" type="int64"/>
        <field name="priceTicks" id="5" type="int64"/>
        <field name="quantityLots" id="6" type="int64"/>
        <field name="timeNs" id="7" type="int64"/>
    </sbe:message>

    <sbe:message name="PublicAuctions" id="6" description="auctions: one that is over, of a snapshot the newest, newest first">
        <field name="head" id="1" type="StreamHead"/>
        <group name="auctions" id="2" dimensionType="groupSizeEncoding">
            <field name="priceTicks" id="3" type="int64"/>
            <field name="volumeLots" id="4" type="int64"/>
            <field name="surplusLots" id="5" type="int64"/>
            <field name="timeNs" id="6" type="int64"/>
            <field name="phase" id="7" type="TradingPhase" description="that ended"/>
            <field name="surplusSide" id="8" type="Side" description="null where nothing was left over"/>
        </group>
    </sbe:message>

    <sbe:message name="InstrumentStatus" id="7" description="status">
        <field name="head" id="1" type="StreamHead"/>
        <field name="phaseSinceNs" id="2" type="int64"/>
        <field name="phaseUntilNs" id="3" type="int64" description="0 where no timer ends it"/>
        <field name="referencePriceTicks" id="4" type="int64"/>
        <field name="pauseNs" id="5" type="int64" description="of an auction after the dynamic band was left"/>
        <field name="indicativePriceTicks" id="6" type="int64"/>
        <field name="indicativeVolumeLots" id="7" type="int64"/>
        <field name="indicativeSurplusLots" id="8" type="int64"/>
        <field name="indicativeTimeNs" id="9" type="int64" description="0 where there is no indicative price"/>
        <field name="group" id="10" type="int32"/>
        <field name="feeClass" id="11" type="int32"/>
        <field name="staticBandBps" id="12" type="int32"/>
        <field name="dynamicBandBps" id="13" type="int32"/>
        <field name="phase" id="14" type="TradingPhase"/>
        <field name="phaseReason" id="15" type="PhaseReason" description="null where nothing was said of the instrument"/>
        <field name="indicativeSurplusSide" id="16" type="Side"/>
    </sbe:message>

    <sbe:message name="DayFigures" id="8" description="statistics">
        <field name="head" id="1" type="StreamHead"/>
        <field name="openTicks" id="2" type="int64"/>
        <field name="highTicks" id="3" type="int64"/>
        <field name="lowTicks" id="4" type="int64"/>
        <field name="closeTicks" id="5" type="int64"/>
        <field name="volumeLots" id="6" type="int64"/>
        <field name="vwapTenThousandths" id="7" type="int64"/>
        <field name="trades" id="8" type="int64"/>
        <field name="tradingDate" id="9" type="int32" description="days since 1970, 0 for none"/>
        <field name="isFinal" id="10" type="uint8" description="1 once the day is over"/>
    </sbe:message>

    <sbe:message name="PublicCandles" id="9" description="candles, oldest first">
        <field name="head" id="1" type="StreamHead"/>
        <group name="candles" id="2" dimensionType="groupSizeEncoding">
            <field name="timeSeconds" id="3" type="int64" description="start, epoch seconds"/>
            <field name="openTicks" id="4" type="int64"/>
            <field name="highTicks" id="5" type="int64"/>
            <field name="lowTicks" id="6" type="int64"/>
            <field name="closeTicks" id="7" type="int64"/>
            <field name="volumeLots" id="8" type="int64"/>
            <field name="vwapTenThousandths" id="9" type="int64"/>
            <field name="trades" id="10" type="int64"/>
        </group>
    </sbe:message>

    <sbe:message name="AveragePrices" id="10" description="averages">
        <field name="head" id="1" type="StreamHead"/>
        <field name="timeSeconds" id="2" type="int64" description="end of the window, exclusive, epoch seconds"/>
        <field name="twapTenThousandths" id="3" type="int64"/>
        <field name="vwapTenThousandths" id="4" type="int64"/>
    </sbe:message>

    <sbe:message name="GatewayStatus" id="11" description="First on a connection, when the state changes, and each second">
        <field name="eventSeq" id="1" type="int64" description="the last event of the venue that the gateway has"/>
        <field name="node" id="2" type="int32" description="that is followed, or -1"/>
        <field name="state" id="3" type="GatewayState"/>
    </sbe:message>

    <sbe:message name="StreamGap" id="12" description="The client has missed something of a channel of a symbol: a snapshot follows">
        <field name="channel" id="1" type="MarketDataChannel"/>
        <field name="symbol" id="2" type="Symbol"/>
    </sbe:message>
</sbe:messageSchema>
