package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.event.EventEncoder;
import io.gavel.engine.event.ReportEncoder;
import io.gavel.engine.id.SymbolTable;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.session.Answer;
import io.gavel.schema.OrderRefusedEncoder;
import io.gavel.schema.RecordRefusalDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;

/** Publishes the orders that gateways have refused themselves, so that the audit trail has them. It keeps nothing. */
public final class Refusals
{
    private static final String LETTERS = " " + SymbolTable.PRINTABLE;

    private final Venue venue;
    private final EventEncoder events;
    private final ReportEncoder reports;

    Refusals(final Venue venue, final EventEncoder events, final ReportEncoder reports)
    {
        this.venue = venue;
        this.events = events;
        this.reports = reports;
    }

    /** Emits CommandReport and OrderRefused. */
    public void onRecord(
        final RecordRefusalDecoder command, final int participantId, final Connection connection, final Answer answer)
    {
        final RejectReason reason = check(command, connection);
        answer.set(0, venue.eventSeq() + 1, reason);
        reports.command(connection, participantId, command.clientSeq(), RecordRefusalDecoder.TEMPLATE_ID, 0, reason);
        if (RejectReason.NONE == reason)
        {
            events.begin(new OrderRefusedEncoder()).participantId(participantId).senderId(connection.participantId())
                .side(OrderAdapter.side(command.sideRaw())).clOrdId(command.clOrdId()).symbol(command.symbol())
                .price(command.price()).quantity(command.quantity()).reason(command.reason());
        }
    }

    private RejectReason check(final RecordRefusalDecoder command, final Connection connection)
    {
        if (Role.GATEWAY != venue.participants().get(connection.participantId()).role())
        {
            return RejectReason.NOT_PERMITTED;
        }
        final String texts = command.clOrdId() + command.symbol() + command.price() + command.quantity() +
            command.reason();
        for (int i = 0; i < texts.length(); i++)
        {
            if (LETTERS.indexOf(texts.charAt(i)) < 0)
            {
                return RejectReason.MALFORMED_COMMAND;
            }
        }

        return RejectReason.NONE;
    }
}
