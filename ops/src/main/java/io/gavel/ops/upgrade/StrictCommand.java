package io.gavel.ops.upgrade;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.OperatorCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.watch.OldCallers;
import io.gavel.ops.watch.VenueStatus;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Makes a venue strict, or takes that back. */
@Command(name = "strict", description = "Refuse callers that do not prove who they are, or serve them again.")
public final class StrictCommand extends OperatorCommand
{
    enum Position
    {
        ON, OFF
    }

    @Parameters(index = "0", paramLabel = "on|off",
        description = "On cuts off the clients and gateways of release 113992e2; ./gavel status names them.")
    private Position position;

    private OldCallers old;

    @Override
    protected void check() throws IOException, InterruptedException
    {
        old = OldCallers.of(VenueStatus.ask(venue().members(output()), null));
    }

    @Override
    protected String plan()
    {
        return old.plan(position == Position.ON);
    }

    @Override
    protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
    {
        final boolean isStrict = position == Position.ON;
        AdminReports.resultOf(operator.setStrict(isStrict));
        final List<String> cutOff = isStrict ? old.names() : List.of();
        final ObjectNode document = Output.object().put("strict", isStrict);
        final ArrayNode names = document.putArray("cutOff");
        cutOff.forEach(names::add);
        done(document, (isStrict ? "the venue is strict" : "the venue serves callers without proof") +
            (cutOff.isEmpty() ? "" : "; cut off: " + String.join(", ", cutOff)));
    }
}
