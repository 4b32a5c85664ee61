package io.gavel.engine.query;

import io.gavel.engine.EngineOutput;
import io.gavel.engine.Venue;
import io.gavel.engine.account.ActionLog;
import io.gavel.engine.account.Assets;
import io.gavel.engine.account.CorporateAction;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.admin.Permissions;
import io.gavel.engine.calendar.DayRoll;
import io.gavel.engine.calendar.TradingCalendar;
import io.gavel.engine.fee.FeeSchedule;
import io.gavel.engine.fee.FeeTiers;
import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.id.Ids;
import io.gavel.engine.id.SymbolTable;
import io.gavel.engine.instrument.Collar;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.instrument.TradingState;
import io.gavel.engine.market.Group;
import io.gavel.engine.market.Markets;
import io.gavel.engine.order.CustomerOrders;
import io.gavel.engine.order.ExitReserve;
import io.gavel.engine.order.OpenOrders;
import io.gavel.engine.order.Orders;
import io.gavel.engine.order.Parties;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.risk.LimitTable;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.session.InboundMessage;
import io.gavel.engine.session.Session;
import io.gavel.engine.session.SessionReplies;
import io.gavel.engine.table.Ints;
import io.gavel.schema.*;
import io.gavel.schema.AccountListQueryDecoder;
import io.gavel.schema.AccountListReplyEncoder;
import io.gavel.schema.AccountQueryDecoder;
import io.gavel.schema.AccountReplyEncoder;
import io.gavel.schema.ActionLogQueryDecoder;
import io.gavel.schema.ActionLogReplyEncoder;
import io.gavel.schema.ApiKeyLookupDecoder;
import io.gavel.schema.ApiKeyQueryDecoder;
import io.gavel.schema.ApiKeyReplyEncoder;
import io.gavel.schema.AssetQueryDecoder;
import io.gavel.schema.AssetReplyEncoder;
import io.gavel.schema.CalendarQueryDecoder;
import io.gavel.schema.CalendarReplyEncoder;
import io.gavel.schema.CorporateActionQueryDecoder;
import io.gavel.schema.CorporateActionReplyEncoder;
import io.gavel.schema.DayRollQueryDecoder;
import io.gavel.schema.DayRollReplyEncoder;
import io.gavel.schema.DestinationQueryDecoder;
import io.gavel.schema.DestinationReplyEncoder;
import io.gavel.schema.EpochQueryDecoder;
import io.gavel.schema.EpochReplyEncoder;
import io.gavel.schema.FeeQueryDecoder;
import io.gavel.schema.FeeReplyEncoder;
import io.gavel.schema.FeeTableQueryDecoder;
import io.gavel.schema.FeeTableReplyEncoder;
import io.gavel.schema.FeeTierQueryDecoder;
import io.gavel.schema.FeeTierReplyEncoder;
import io.gavel.schema.FundingTermsQueryDecoder;
import io.gavel.schema.FundingTermsReplyEncoder;
import io.gavel.schema.GroupQueryDecoder;
import io.gavel.schema.GroupReplyEncoder;
import io.gavel.schema.InstrumentQueryDecoder;
import io.gavel.schema.InstrumentReplyEncoder;
import io.gavel.schema.LimitQueryDecoder;
import io.gavel.schema.LimitReplyEncoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.OpenOrdersQueryDecoder;
import io.gavel.schema.OrderQueryDecoder;
import io.gavel.schema.OrderReplyEncoder;
import io.gavel.schema.ParticipantQueryDecoder;
import io.gavel.schema.ParticipantReplyEncoder;
import io.gavel.schema.PaymentQueryDecoder;
import io.gavel.schema.PaymentReplyEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Scope;
import io.gavel.schema.SelfQueryDecoder;
import io.gavel.schema.SelfReplyEncoder;
import io.gavel.schema.SnapshotLoggedActionDecoder;
import io.gavel.schema.TradingPhase;
import io.gavel.schema.TradingStateQueryDecoder;
import io.gavel.schema.TradingStateReplyEncoder;
import io.gavel.venue.Epochs;
import io.gavel.venue.Feature;
import io.gavel.venue.Roles;
import io.gavel.venue.Symbols;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.nio.ByteOrder;

/**
 * Answers queries, a bounded page at a time, to the asker alone; nothing changes. A trader sees what is its own, an
 * operator everything.
 */
public final class Queries
{
    /** Rows of a page. */
    public static final int PAGE_ROWS = 64;

    /** Slots of orders that one page looks at, so that no query holds trading up for long. */
    private static final int PAGE_SLOTS = 8_192;
    private static final int PAGE_FEE_ROWS = 65_536;
    private static final int PAGE_BYTES_MAX = 8 * 1024;
    // Orders with the longest ids fill a page before it has all its rows.
    private static final int LAST_ORDER_OFFSET =
        PAGE_BYTES_MAX - OrderReplyEncoder.OrdersEncoder.sbeBlockLength() - ClOrdId.ENCODED_LENGTH_MAX;
    private static final int BODY = MessageHeaderEncoder.ENCODED_LENGTH;

    private final Venue venue;
    private final Directory directory;
    private final EngineOutput output;
    private final SessionReplies replies;
    // An id is written in whole words, so zeros may follow the end of a full page.
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[PAGE_BYTES_MAX + Long.BYTES]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final Parties parties = new Parties();
    private final ClOrdId clOrdId = new ClOrdId();
    // The query that is being answered: where it is, and who asks, or has a gateway ask for him.
    private InboundMessage message;
    private DirectBuffer source;
    private long sessionId;
    private Participant asker;
    private boolean seesAll;
    private boolean seesAllShards;
    // The page that is being encoded: its first row, from 0, the one behind its last, and the same where more follow.
    private int first;
    private int end;
    private int next;
    private long limitRow;

    /** Queries over a venue. */
    public Queries(final Venue venue, final EngineOutput output, final SessionReplies replies)
    {
        this.venue = venue;
        this.output = output;
        this.replies = replies;
        directory = new Directory(venue);
    }

    /** A query that was found whole, which any session of a participant may send. */
    public void onQuery(final InboundMessage frame, final DirectBuffer from, final long ofSessionId)
    {
        message = frame;
        source = from;
        sessionId = ofSessionId;
        final Session session = venue.sessions().get(sessionId);
        final Participant sender = null == session ? null : venue.participants().get(session.participantId());
        asker = null == sender ? null : venue.participants().get(frame.onBehalfOf(sender.participantId()));
        if (null != sender && asksForFeesAsStaff(sender))
        {
            onFeeQuery();
            return;
        }
        final RejectReason reason = null == sender ? RejectReason.UNKNOWN_PARTICIPANT :
            Permissions.checkActingFor(asker, sender);
        if (RejectReason.NONE != reason)
        {
            reject(reason);
            return;
        }
        seesAll = Permissions.seesAll(asker.role());
        seesAllShards = null != session.connection() && venue.shards().usesAllShards(session.connection());
        switch (message.templateId())
        {
            case SelfQueryDecoder.TEMPLATE_ID -> onSelfQuery();
            case StaffQueryDecoder.TEMPLATE_ID -> onStaffQuery(message.decode(new StaffQueryDecoder()));
            case ProposalQueryDecoder.TEMPLATE_ID -> onProposalQuery(message.decode(new ProposalQueryDecoder()));
            case FixSessionQueryDecoder.TEMPLATE_ID -> onFixSessionQuery(message.decode(new FixSessionQueryDecoder()));
            case EpochQueryDecoder.TEMPLATE_ID -> onEpochQuery();
            case InstrumentQueryDecoder.TEMPLATE_ID -> onInstrumentQuery(message.decode(new InstrumentQueryDecoder()));
            case AssetQueryDecoder.TEMPLATE_ID -> onAssetQuery(message.decode(new AssetQueryDecoder()));
            case SymbolQueryDecoder.TEMPLATE_ID -> onSymbolQuery(message.decode(new SymbolQueryDecoder()).symbol());
            case ParticipantQueryDecoder.TEMPLATE_ID ->
                onParticipantQuery(message.decode(new ParticipantQueryDecoder()));
            case DirectoryQueryDecoder.TEMPLATE_ID -> onDirectoryQuery(message.decode(new DirectoryQueryDecoder()));
            case TradingStateQueryDecoder.TEMPLATE_ID ->
                onTradingStateQuery(message.decode(new TradingStateQueryDecoder()));
            case GroupQueryDecoder.TEMPLATE_ID -> onGroupQuery(message.decode(new GroupQueryDecoder()));
            case CalendarQueryDecoder.TEMPLATE_ID -> onCalendarQuery(message.decode(new CalendarQueryDecoder()));
            case DayRollQueryDecoder.TEMPLATE_ID -> onDayRollQuery();
            case CorporateActionQueryDecoder.TEMPLATE_ID -> onCorporateActionQuery();
            case ActionLogQueryDecoder.TEMPLATE_ID -> onActionLogQuery(message.decode(new ActionLogQueryDecoder()));
            case FeeTableQueryDecoder.TEMPLATE_ID -> onFeeTableQuery(message.decode(new FeeTableQueryDecoder()));
            case ApiKeyQueryDecoder.TEMPLATE_ID, ApiKeyLookupDecoder.TEMPLATE_ID -> onKeyQuery();
            case FeeTierQueryDecoder.TEMPLATE_ID -> onFeeTierQuery();
            case FundingTermsQueryDecoder.TEMPLATE_ID -> send(new FundingQueries(venue, asker).terms(
                message.decode(new FundingTermsQueryDecoder()).afterAssetId(), begin(new FundingTermsReplyEncoder())));
            case PaymentQueryDecoder.TEMPLATE_ID -> onPaymentQuery(message.decode(new PaymentQueryDecoder()));
            case DestinationQueryDecoder.TEMPLATE_ID ->
                onDestinationQuery(message.decode(new DestinationQueryDecoder()).participantId());
            default -> onQueryOfAccounts(message.templateId());
        }
    }

    private void onStaffQuery(final StaffQueryDecoder query)
    {
        final boolean isOfConsole = venue.participants().staff().isConsole(asker);
        if (!seesAll && !isOfConsole)
        {
            reject(RejectReason.NOT_PERMITTED);
            return;
        }
        send(new StaffPage(venue.participants(), isOfConsole).write(query, begin(new StaffReplyEncoder())));
    }

    private void onProposalQuery(final ProposalQueryDecoder query)
    {
        if (!seesAll)
        {
            reject(RejectReason.NOT_PERMITTED);
            return;
        }
        send(new ProposalPage(venue.participants().staff().proposals, asker.role(), venue.timeNs())
            .write(query.afterId(), begin(new ProposalReplyEncoder())));
    }

    // A definition has the hash of a password.
    private void onFixSessionQuery(final FixSessionQueryDecoder query)
    {
        if (Role.OPERATOR != asker.role() && Role.GATEWAY != asker.role())
        {
            reject(RejectReason.NOT_PERMITTED);
            return;
        }
        send(new FixSessionPage(venue.participants().fixSessions()).write(query, begin(new FixSessionReplyEncoder())));
    }

    private void onPaymentQuery(final PaymentQueryDecoder query)
    {
        final FundingQueries funding = new FundingQueries(venue, asker);
        final RejectReason reason = funding.find(query);
        if (RejectReason.NONE != reason)
        {
            reject(reason);
            return;
        }
        send(funding.payments(begin(new PaymentReplyEncoder())));
    }

    private void onDestinationQuery(final int participantId)
    {
        final FundingQueries funding = new FundingQueries(venue, asker);
        final RejectReason reason = funding.checkDestinations(participantId);
        if (RejectReason.NONE != reason)
        {
            reject(reason);
            return;
        }
        send(funding.destinations(participantId, begin(new DestinationReplyEncoder())));
    }

    private void onQueryOfAccounts(final int templateId)
    {
        if (!Permissions.seesAccounts(asker.role()))
        {
            reject(RejectReason.NOT_PERMITTED);
            return;
        }
        switch (templateId)
        {
            case AccountQueryDecoder.TEMPLATE_ID -> onAccountQuery(message.decode(new AccountQueryDecoder()));
            case AccountListQueryDecoder.TEMPLATE_ID ->
                onAccountListQuery(message.decode(new AccountListQueryDecoder()));
            case OrderQueryDecoder.TEMPLATE_ID -> onOrderQuery(message.decode(new OrderQueryDecoder()));
            case OpenOrdersQueryDecoder.TEMPLATE_ID -> onOpenOrdersQuery(message.decode(new OpenOrdersQueryDecoder()));
            case FeeQueryDecoder.TEMPLATE_ID -> onFeeQuery();
            case WorthLimitQueryDecoder.TEMPLATE_ID -> onWorthQuery(message.decode(new WorthLimitQueryDecoder()));
            default -> onLimitQuery(message.decode(new LimitQueryDecoder()));
        }
    }

    private void reject(final RejectReason reason)
    {
        replies.queryRejected(sessionId, message.firstField(), reason);
    }

    /** Begins a reply, with the correlationId of the query as its first field. */
    private <R extends MessageEncoderFlyweight> R begin(final R reply)
    {
        header.wrap(buffer, 0).blockLength(reply.sbeBlockLength()).templateId(reply.sbeTemplateId())
            .schemaId(reply.sbeSchemaId()).version(reply.sbeSchemaVersion());
        reply.wrap(buffer, BODY);
        buffer.putLong(BODY, message.firstField(), ByteOrder.LITTLE_ENDIAN);
        return reply;
    }

    private void send(final MessageEncoderFlyweight reply)
    {
        output.onSessionMessage(sessionId, buffer, 0, BODY + reply.encodedLength());
        // A field that the next reply does not set must not show a byte of this one.
        buffer.setMemory(0, BODY + reply.encodedLength(), (byte)0);
    }

    /** Goes to the page that begins behind so many of all rows. */
    private void page(final long after, final int total)
    {
        first = (int)Math.max(0, Math.min(after, total));
        end = Math.min(first + PAGE_ROWS, total);
        next = end == total ? 0 : end;
    }

    private void onSelfQuery()
    {
        send(begin(new SelfReplyEncoder()).timeNs(venue.timeNs()).participantId(asker.participantId())
            .ofParticipantId(asker.ofParticipantId()).role(Roles.forOldDecoders(asker.role())).exactRole(asker.role())
            .name(asker.credential().name()).lei(asker.terms().lei()).requiredTerms(asker.terms().required())
            .killed(flag(venue.killSwitches().isKilled(Scope.PARTICIPANT, asker.participantId())))
            .eventSeq(venue.eventSeq()).epoch(venue.lineage().epoch()));
    }

    private void onEpochQuery()
    {
        final Epochs epochs = venue.lineage().events();
        final EpochReplyEncoder reply = begin(new EpochReplyEncoder()).venueId(epochs.venueId());
        final EpochReplyEncoder.RestoresEncoder rows = reply.restoresCount(epochs.restores().size());
        epochs.restores().forEach(restore -> rows.next().epoch(restore.epoch()).afterSeq(restore.afterSeq()));
        send(reply);
    }

    /** Staff act for nobody, but may ask this one question in anybody's name. */
    private boolean asksForFeesAsStaff(final Participant sender)
    {
        return FeeQueryDecoder.TEMPLATE_ID == message.templateId() && Permissions.seesAll(sender.role()) &&
            venue.behaviour().has(Feature.PARTICIPANT_FEES);
    }

    private void onFeeQuery()
    {
        if (null == asker)
        {
            reject(RejectReason.UNKNOWN_PARTICIPANT);
            return;
        }
        final int id = asker.seenParticipantId();
        final FeeSchedule fees = venue.fees();
        final FeeTiers tiers = fees.tiers();
        final FeeReplyEncoder reply = begin(new FeeReplyEncoder()).participantId(id).volumeAssetId(tiers.assetId())
            .volumeMinor(tiers.volumeMinor(id)).tier(tiers.tierOf(id))
            .nextTierVolumeMinor(tiers.volumeAboveMinor(tiers.tierOf(id)));
        final FeeReplyEncoder.RatesEncoder rows = reply.ratesCount(FeeSchedule.CLASSES);
        for (int feeClass = 0; feeClass < FeeSchedule.CLASSES; feeClass++)
        {
            final int maker = fees.rate(id, feeClass, FeeSchedule.MAKER);
            rows.next().makerRate(FeeSchedule.paid(maker)).makerRebateRate(FeeSchedule.earned(maker))
                .takerRate(fees.rate(id, feeClass, FeeSchedule.TAKER))
                .auctionRate(fees.rate(id, feeClass, FeeSchedule.AUCTION));
        }
        send(reply);
    }

    private void onFeeTierQuery()
    {
        final FeeTiers tiers = venue.fees().tiers();
        final FeeTierReplyEncoder reply = begin(new FeeTierReplyEncoder()).assetId(tiers.assetId());
        final FeeTierReplyEncoder.RatesEncoder rows = reply.ratesCount(tiers.rows().size());
        tiers.rows().forEach((row) -> rows.next().volumeMinor(row.volumeMinor()).feeClass(row.feeClass())
            .makerRate(FeeSchedule.paid(row.maker())).takerRate(row.taker()).auctionRate(row.auction())
            .makerRebateRate(FeeSchedule.earned(row.maker())));
        send(reply);
    }

    /** A page of the rates that were set, which may be empty although more follow. A row is a class of an owner. */
    private void onFeeTableQuery(final FeeTableQueryDecoder query)
    {
        if (!seesAll)
        {
            reject(RejectReason.NOT_PERMITTED);
            return;
        }
        final FeeSchedule fees = venue.fees();
        final int total = (venue.participants().count() + 1) * FeeSchedule.CLASSES;
        int row = Math.max(0, Math.min(query.fromRow(), total));
        final boolean skips = venue.behaviour().has(Feature.MANY_CUSTOMERS);
        final int stop = skips ? total : Math.min(total, row + PAGE_FEE_ROWS);
        final FeeTableReplyEncoder reply = begin(new FeeTableReplyEncoder()).feeAccountId(fees.accountId());
        final FeeTableReplyEncoder.RatesEncoder rows = reply.ratesCount(PAGE_ROWS);
        for (int count = 0; row < stop && count < PAGE_ROWS; row = skips ? feeRowFrom(row + 1, total) : row + 1)
        {
            final int id = venue.participants().ids().id(row / FeeSchedule.CLASSES - 1);
            final int feeClass = row % FeeSchedule.CLASSES;
            if (fees.isSet(id, feeClass))
            {
                final int maker = fees.own(id, feeClass, FeeSchedule.MAKER);
                rows.next().participantId(id).feeClass(feeClass).makerRate(FeeSchedule.paid(maker))
                    .makerRebateRate(FeeSchedule.earned(maker))
                    .takerRate(fees.own(id, feeClass, FeeSchedule.TAKER))
                    .auctionRate(fees.own(id, feeClass, FeeSchedule.AUCTION));
                count++;
            }
        }
        rows.resetCountToIndex();
        send(reply.nextRow(row == total ? 0 : row));
    }

    // Passes over the participants who have no rates of their own.
    private int feeRowFrom(final int row, final int total)
    {
        if (0 != row % FeeSchedule.CLASSES)
        {
            return row;
        }
        final int index = venue.fees().nextOwner(row / FeeSchedule.CLASSES - 1);

        return index < 0 ? total : (index + 1) * FeeSchedule.CLASSES;
    }

    private void onCorporateActionQuery()
    {
        if (!seesAll)
        {
            reject(RejectReason.NOT_PERMITTED);
            return;
        }
        final CorporateAction action = venue.corporateAction();
        final CorporateAction.Terms terms = action.terms;
        final CorporateActionReplyEncoder reply = begin(new CorporateActionReplyEncoder());
        if (null != terms)
        {
            reply.actionId(action.actionId).actionType(terms.type()).assetId(terms.assetId())
                .newShares(terms.newShares()).oldShares(terms.oldShares())
                .cashAmount(terms.cash().unscaledValue().longValueExact()).cashDecimals((short)terms.cash().scale())
                .cashAssetId(terms.cashAssetId()).payerAccountId(terms.payerAccountId())
                .underWay(flag(action.isUnderWay))
                .lastAccountId(venue.accounts().ids().countUpTo(action.lastAccountId))
                .accountCount(venue.accounts().count()).holders(action.holders).paidMinor(action.paidMinor);
        }
        send(reply);
    }

    private void onActionLogQuery(final ActionLogQueryDecoder query)
    {
        final ActionLog log = venue.assets().actionLog();
        page(log.countUpTo(query.afterActionId()), log.count());
        final ActionLogReplyEncoder reply = begin(new ActionLogReplyEncoder())
            .nextActionId(0 == next ? 0 : log.row(next - 1).actionId());
        final ActionLogReplyEncoder.ActionsEncoder rows = reply.actionsCount(end - first);
        for (int i = first; i < end; i++)
        {
            final SnapshotLoggedActionDecoder row = log.row(i);
            rows.next().actionId(row.actionId()).beginSeq(row.beginSeq()).endSeq(row.endSeq()).timeNs(row.timeNs())
                .cashAmount(row.cashAmount()).cashDecimals(row.cashDecimals()).assetId(row.assetId())
                .cashAssetId(row.cashAssetId()).newShares(row.newShares()).oldShares(row.oldShares())
                .actionType(row.actionType()).symbol(row.symbol()).newSymbol(row.newSymbol());
        }
        send(reply);
    }

    private void onDayRollQuery()
    {
        final DayRoll roll = venue.markets().roll();
        send(begin(new DayRollReplyEncoder()).secondOfDay(null == roll ? DayRoll.NEVER : roll.secondOfDay())
            .zone(null == roll ? "" : roll.zone()));
    }

    // Released SDKs keep as many ids as they get rows. So an id that was skipped has a row too, as a delisted one.
    private void onInstrumentQuery(final InstrumentQueryDecoder query)
    {
        page(query.afterInstrumentId(), venue.instruments().lastId());
        final Assets assets = venue.assets();
        final InstrumentReplyEncoder reply = begin(new InstrumentReplyEncoder()).nextInstrumentId(next);
        final InstrumentReplyEncoder.InstrumentsEncoder rows = reply.instrumentsCount(end - first);
        for (int id = first + 1; id <= end; id++)
        {
            final int row = reply.limit();
            final boolean isSkipped = null == venue.instruments().get(id);
            final Instrument instrument = venue.instruments().get(isSkipped ? venue.instruments().lastId() : id);
            final int base = instrument.baseAssetId();
            final int quote = instrument.quoteAssetId();
            rows.next().tickSize(instrument.tickSize()).lotSize(instrument.lotSize()).instrumentId(id)
                .baseAssetId(base).quoteAssetId(quote)
                .baseDecimals((short)assets.decimals(base)).quoteDecimals((short)assets.decimals(quote))
                .delisted(flag(
                seesAllShards ? !instrument.trading().isListedAnywhere() : instrument.trading().isDelisted))
                .successorId(instrument.trading().successorId);
            if (isSkipped)
            {
                rows.delisted(flag(true)).symbol(Symbols.ofSkippedId(id));
            }
            else
            {
                encodeSymbol(instrument, row);
            }
            assets.symbols().encode(
                base, buffer, row + InstrumentReplyEncoder.InstrumentsEncoder.baseSymbolEncodingOffset());
            assets.symbols().encode(
                quote, buffer, row + InstrumentReplyEncoder.InstrumentsEncoder.quoteSymbolEncodingOffset());
        }
        send(reply);
    }

    // A client that knows of no successors binds each row's symbol to its id, page by page.
    private void encodeSymbol(final Instrument instrument, final int row)
    {
        final SymbolTable symbols = venue.instruments().symbols();
        final int id = instrument.instrumentId();
        final int symbolAt = row + InstrumentReplyEncoder.InstrumentsEncoder.symbolEncodingOffset();
        if (0 == instrument.trading().successorId)
        {
            symbols.encode(id, buffer, symbolAt);
            return;
        }
        symbols.encodeFormer(id, buffer, symbolAt);
        symbols.encode(id, buffer, row + InstrumentReplyEncoder.InstrumentsEncoder.formerSymbolEncodingOffset());
    }

    private void onAssetQuery(final AssetQueryDecoder query)
    {
        final Ids ids = venue.assets().ids();
        page(ids.countUpTo(query.afterAssetId()), venue.assets().count());
        final AssetReplyEncoder reply = begin(new AssetReplyEncoder()).nextAssetId(ids.id(next));
        final AssetReplyEncoder.AssetsEncoder rows = reply.assetsCount(end - first);
        for (int index = first + 1; index <= end; index++)
        {
            final int id = ids.id(index);
            final int row = reply.limit();
            rows.next().assetId(id).decimals((short)venue.assets().decimals(id))
                .outsideId(venue.assets().outsideId(id));
            venue.assets().symbols().encode(id, buffer, row + AssetReplyEncoder.AssetsEncoder.symbolEncodingOffset());
        }
        send(reply);
    }

    private void onSymbolQuery(final String symbol)
    {
        send(begin(new SymbolReplyEncoder()).instrumentId(venue.instruments().symbols().newestId(symbol))
            .assetId(venue.assets().symbols().newestId(symbol)));
    }

    private void onParticipantQuery(final ParticipantQueryDecoder query)
    {
        if (!seesAll)
        {
            reject(RejectReason.NOT_PERMITTED);
            return;
        }
        sendParticipants(directory.participants(query.afterParticipantId()));
    }

    private void onDirectoryQuery(final DirectoryQueryDecoder query)
    {
        final RejectReason reason = seesAll ? directory.check(query) : RejectReason.NOT_PERMITTED;
        if (RejectReason.NONE != reason)
        {
            reject(reason);
            return;
        }
        switch (query.selection())
        {
            case OWNED_ACCOUNTS, OWING_ACCOUNTS, LIMITED_ACCOUNTS -> sendAccounts(directory.select(query));
            default -> sendParticipants(directory.select(query));
        }
    }

    private void sendParticipants(final IntArrayList ids)
    {
        page(0, ids.size());
        final ParticipantReplyEncoder reply = begin(new ParticipantReplyEncoder())
            .nextParticipantId(0 == next ? Participant.NOBODY : ids.getInt(next - 1));
        final ParticipantReplyEncoder.ParticipantsEncoder rows = reply.participantsCount(end);
        for (int i = 0; i < end; i++)
        {
            final int id = ids.getInt(i);
            final Participant participant = venue.participants().get(id);
            rows.next().participantId(id).role(Roles.forOldDecoders(participant.role())).exactRole(participant.role())
                .name(participant.credential().name())
                .lei(participant.terms().lei()).requiredTerms(participant.terms().required())
                .ofParticipantId(participant.ofParticipantId()).connections(participant.connectedBits())
                .killed(flag(venue.killSwitches().isKilled(Scope.PARTICIPANT, id)))
                .disabled(flag(participant.isDisabled()));
        }
        send(reply);
    }

    private void onKeyQuery()
    {
        final KeyQueries keys = new KeyQueries(venue.participants(), asker);
        final RejectReason reason = keys.find(message);
        if (RejectReason.NONE != reason)
        {
            reject(reason);
            return;
        }
        send(keys.page(begin(new ApiKeyReplyEncoder())));
    }

    private void onTradingStateQuery(final TradingStateQueryDecoder query)
    {
        final Ids ids = venue.instruments().ids();
        page(ids.countUpTo(query.afterInstrumentId()), venue.instruments().count());
        final TradingStateReplyEncoder reply = begin(new TradingStateReplyEncoder()).nextInstrumentId(ids.id(next))
            .marketHalted(flag(venue.markets().isHalted()))
            .marketKilled(flag(venue.killSwitches().isKilled(Scope.MARKET, 0)));
        final TradingStateReplyEncoder.InstrumentsEncoder rows = reply.instrumentsCount(end - first);
        for (int index = first + 1; index <= end; index++)
        {
            final int id = ids.id(index);
            final TradingState trading = venue.instruments().get(id).trading();
            final Collar collar = trading.collar;
            rows.next().phaseUntilNs(trading.phaseUntilNs()).referencePriceTicks(collar.referenceTicks())
                .lastPriceTicks(trading.lastTicks).pauseNs(collar.pauseNs()).instrumentId(id)
                .groupId(trading.groupId).staticBandBps(collar.staticBandBps())
                .dynamicBandBps(collar.dynamicBandBps()).feeClass(trading.feeClass).phase(trading.phase())
                .halted(flag(trading.isHalted)).delisted(flag(trading.isDelisted));
        }
        send(reply);
    }

    /** Groups that have instruments or a calendar, and group 0. */
    private void onGroupQuery(final GroupQueryDecoder query)
    {
        final boolean[] isUsed = new boolean[Markets.GROUPS];
        isUsed[0] = true;
        for (int index = 1; index <= venue.instruments().count(); index++)
        {
            isUsed[venue.instruments().at(index).trading().groupId] = true;
        }
        final GroupReplyEncoder reply = begin(new GroupReplyEncoder());
        final GroupReplyEncoder.GroupsEncoder rows = reply.groupsCount(PAGE_ROWS);
        int id = Math.max(0, Math.min(query.afterGroupId(), Markets.GROUPS - 1) + 1);
        for (int count = 0; id < Markets.GROUPS && count < PAGE_ROWS; id++)
        {
            final Group group = venue.markets().group(id);
            final TradingCalendar calendar = group.calendar();
            if (isUsed[id] || null != calendar)
            {
                final boolean isChanging = null != calendar && Group.NO_CHANGE != group.nextChangeNs();
                rows.next().nextPhaseNs(isChanging ? group.nextChangeNs() : 0).groupId(id)
                    .tradingDate(group.tradingDate()).phase(group.phase())
                    .nextPhase(isChanging ? calendar.phaseAt(group.nextChangeNs()) : TradingPhase.NULL_VAL)
                    .zone(null == calendar ? "" : calendar.zone());
                count++;
            }
        }
        rows.resetCountToIndex();
        send(reply.nextGroupId(id == Markets.GROUPS ? -1 : id - 1));
    }

    private void onCalendarQuery(final CalendarQueryDecoder query)
    {
        if (!Markets.isGroup(query.groupId()))
        {
            reject(RejectReason.INVALID_GROUP);
            return;
        }
        final TradingCalendar calendar = venue.markets().group(query.groupId()).calendar();
        buffer.setMemory(BODY, CalendarReplyEncoder.BLOCK_LENGTH, (byte)0);
        final CalendarReplyEncoder reply = begin(new CalendarReplyEncoder());
        if (null == calendar)
        {
            reply.daysCount(0);
        }
        else
        {
            calendar.encode(reply);
        }
        send(reply);
    }

    /** A page of an account's balances that are not zero. */
    private void onAccountQuery(final AccountQueryDecoder query)
    {
        final RejectReason reason = checkAccount(query.accountId());
        if (RejectReason.NONE != reason)
        {
            reject(reason);
            return;
        }
        final int accountId = (int)query.accountId();
        final AccountReplyEncoder reply = begin(new AccountReplyEncoder()).accountId(accountId)
            .participantId(venue.accounts().participantId(accountId)).status(venue.accounts().status(accountId))
            .killed(flag(venue.killSwitches().isKilled(Scope.ACCOUNT, accountId)));
        final AccountReplyEncoder.BalancesEncoder rows = reply.balancesCount(PAGE_ROWS);
        final Ledger ledger = venue.accounts().balances();
        final int known = ledger.find(accountId, query.afterAssetId());
        int row = Ledger.NIL == known ? ledger.first(accountId) : ledger.next(known);
        int assetId = 0;
        for (int count = 0; Ledger.NIL != row && count < PAGE_ROWS; row = ledger.next(row))
        {
            assetId = ledger.asset(row);
            final long balanceMinor = ledger.balance(row) + (1 == query.withTransit() ?
                venue.accounts().funds().netSentMinor(accountId, assetId, venue.shards().count()) : 0);
            final long debtMinor = venue.behaviour().version() < Behaviour.TENTH ? 0 :
                venue.accounts().funds().debtMinor(accountId, assetId);
            if (assetId > query.afterAssetId() && 0 != (balanceMinor | ledger.held(row) | debtMinor))
            {
                final int at = reply.limit();
                rows.next().balanceMinor(balanceMinor).heldMinor(ledger.held(row)).debtMinor(debtMinor).assetId(assetId)
                    .decimals((short)venue.assets().decimals(assetId));
                venue.assets().symbols().encode(
                    assetId, buffer, at + AccountReplyEncoder.BalancesEncoder.symbolEncodingOffset());
                count++;
            }
        }
        rows.resetCountToIndex();
        send(reply.nextAssetId(Ledger.NIL == row ? 0 : assetId));
    }

    private RejectReason checkAccount(final long accountId)
    {
        return !venue.accounts().exists(accountId) ? RejectReason.UNKNOWN_ACCOUNT :
            seesAll || venue.accounts().participantId((int)accountId) == asker.seenParticipantId() ?
                RejectReason.NONE : RejectReason.ACCOUNT_NOT_OWNED;
    }

    /** A page of accounts: the asker's, or all for an operator. */
    private void onAccountListQuery(final AccountListQueryDecoder query)
    {
        final long after = query.afterAccountId();
        sendAccounts(seesAll ? directory.accounts(after) : directory.accountsOf(asker.seenParticipantId(), after));
    }

    private void sendAccounts(final IntArrayList ids)
    {
        page(0, ids.size());
        final AccountListReplyEncoder reply = begin(new AccountListReplyEncoder())
            .nextAccountId(0 == next ? 0 : ids.getInt(next - 1));
        final AccountListReplyEncoder.AccountsEncoder rows = reply.accountsCount(end);
        for (int i = 0; i < end; i++)
        {
            final int accountId = ids.getInt(i);
            rows.next().accountId(accountId).participantId(venue.accounts().participantId(accountId));
        }
        send(reply);
    }

    /** A page of limits: one's own, or anybody's for those who see all. */
    private void onLimitQuery(final LimitQueryDecoder query)
    {
        final RejectReason reason = Scope.ACCOUNT.value() == query.scopeRaw() ? checkAccount(query.ownerId()) :
            Scope.PARTICIPANT.value() != query.scopeRaw() ? RejectReason.INVALID_SCOPE :
            checkParticipant(query.ownerId());
        if (RejectReason.NONE != reason)
        {
            reject(reason);
            return;
        }
        final LimitTable table =
            Scope.ACCOUNT.value() == query.scopeRaw() ? venue.accountLimits() : venue.participantLimits();
        final long after = Math.max(0, query.afterRow());
        final LimitReplyEncoder reply = begin(new LimitReplyEncoder());
        final LimitReplyEncoder.LimitsEncoder rows = reply.limitsCount(PAGE_ROWS);
        limitRow = 0;
        table.forEach((int)query.ownerId(), (owner, instrumentId, type, value, burst, arrivalNs) ->
        {
            final long moveId = instrumentId <= 0 ? 0 : venue.instruments().get(instrumentId).trading().leftByMoveId;
            if (0 != moveId && moveId != venue.shards().moveId)
            {
                return;
            }
            if (limitRow >= after && limitRow < after + PAGE_ROWS)
            {
                rows.next().value(value).burst(burst).instrumentId(LimitTable.instrumentIdOf(instrumentId))
                    .limitType(type).assetId(LimitTable.assetIdOf(instrumentId));
            }
            limitRow++;
        });
        rows.resetCountToIndex();
        send(reply.nextRow(limitRow > after + PAGE_ROWS ? (int)after + PAGE_ROWS : 0));
    }

    private void onWorthQuery(final WorthLimitQueryDecoder query)
    {
        final int id = query.participantId();
        final RejectReason reason = WorthPages.EVERYBODY == id ? RejectReason.NONE : checkParticipant(id);
        if (RejectReason.NONE != reason)
        {
            reject(reason);
            return;
        }
        send(new WorthPages(venue, directory).page(
            seesAll ? id : asker.seenParticipantId(), query.cursor(), begin(new WorthLimitReplyEncoder())));
    }

    private RejectReason checkParticipant(final long id)
    {
        return !venue.participants().ids().has(id) ? RejectReason.UNKNOWN_PARTICIPANT :
            seesAll || id == asker.seenParticipantId() ? RejectReason.NONE : RejectReason.NOT_PERMITTED;
    }

    /** One open order, by the venue's id or the asker's; an operator sees every order by the venue's id. */
    private void onOrderQuery(final OrderQueryDecoder query)
    {
        final int participantId = asker.seenParticipantId();
        final long salt = venue.participants().get(participantId).hashSalt();
        final int slot = 0 != query.orderId() ? venue.pool().find(query.orderId()) :
            venue.orders().find(participantId, clOrdId.read(source, query.limit(), salt));
        if (Orders.NIL == slot || !isVisible(slot))
        {
            reject(RejectReason.UNKNOWN_ORDER);
            return;
        }
        final OrderReplyEncoder reply = begin(new OrderReplyEncoder()).nextCursor(0);
        encode(slot, reply, reply.ordersCount(1));
        send(reply);
    }

    /** A page of open orders by ascending slot, which may be empty although more follow. */
    private void onOpenOrdersQuery(final OpenOrdersQueryDecoder query)
    {
        final int slots = venue.pool().slotCount();
        final boolean hasAny = seesAll ? venue.orders().openCount() > 0 :
            venue.participants().get(asker.seenParticipantId()).openOrders() > 0;
        final int from = hasAny ? (int)Math.max(0, Math.min(query.cursor(), slots)) : slots;
        // The places to look at are those in a customer's list, or else the slots themselves.
        final int[] own = seesAll ? CustomerOrders.slotsOf(venue, Participant.NOBODY, query.accountId()) :
            CustomerOrders.slotsOf(venue, asker.seenParticipantId(), 0);
        final int places = null == own ? slots : own.length;
        int place = null == own ? from : Ints.countUpTo(places, (i) -> own[i], from - 1L);
        final int stop = Math.min(places, place + PAGE_SLOTS);
        final OrderReplyEncoder reply = begin(new OrderReplyEncoder());
        final OrderReplyEncoder.OrdersEncoder rows = reply.ordersCount(PAGE_ROWS);
        for (int count = 0; place < stop && count < PAGE_ROWS && reply.limit() <= LAST_ORDER_OFFSET; place++)
        {
            final int slot = null == own ? place : own[place];
            if (venue.isOpen(slot) && isVisible(slot) && isAskedFor(query, slot))
            {
                encode(slot, reply, rows);
                count++;
            }
        }
        rows.resetCountToIndex();
        send(reply.nextCursor(place == places ? 0 : null == own ? place : own[place]));
    }

    private boolean isAskedFor(final OpenOrdersQueryDecoder query, final int slot)
    {
        return (0 == query.instrumentId() || venue.orders().instrumentId(slot) == query.instrumentId()) &&
            (0 == query.accountId() || venue.accountId(slot) == query.accountId());
    }

    private boolean isVisible(final int slot)
    {
        return seesAll || venue.orders().participantId(slot) == asker.seenParticipantId();
    }

    private void encode(final int slot, final OrderReplyEncoder reply, final OrderReplyEncoder.OrdersEncoder rows)
    {
        final Orders orders = venue.orders();
        final Instrument instrument = venue.instruments().get(orders.instrumentId(slot));
        instrument.trading().watched().refresh(slot);
        orders.parties(slot, parties);
        rows.next().orderId(venue.pool().orderId(slot)).accountId(venue.accountId(slot))
            .clientCode(parties.first).decisionMakerCode(parties.first >>> Integer.SIZE)
            .executorCode(parties.second).partyMarks(parties.second >>> Integer.SIZE)
            .priceTicks(orders.isMarket(slot) ? 0 : orders.priceTicks(slot)).orderQtyLots(orders.orderQty(slot))
            .cumQtyLots(orders.cumQty(slot)).leavesQtyLots(orders.leavesQty(slot))
            .entryTimeNs(orders.entryTimeNs(slot)).instrumentId(orders.instrumentId(slot)).side(orders.side(slot))
            .timeInForce(orders.timeInForce(slot)).stopPriceTicks(orders.stopTicks(slot))
            .displayQtyLots(orders.displayQty(slot)).expireTimeNs(orders.expireTimeNs(slot))
            .ordType(orders.ordType(slot)).waiting(flag(Orders.PLACE_BOOK != orders.place(slot)))
            .heldMinor(OpenOrders.heldMinor(orders, slot, instrument))
            .exitHeldMinor(orders.reservesExit(slot) ? new ExitReserve(venue).of(slot).heldMinor() : 0);
        reply.limit(orders.clOrdId(slot, clOrdId).write(buffer, reply.limit()));
    }

    private static short flag(final boolean isSet)
    {
        return (short)(isSet ? 1 : 0);
    }
}
