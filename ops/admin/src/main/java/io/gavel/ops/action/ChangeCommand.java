package io.gavel.ops.action;

import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.cli.OperatorCommand;

import java.io.IOException;

/** A command that makes one {@link Change}. */
public abstract class ChangeCommand extends OperatorCommand
{
    private Change change;

    /** What the arguments ask for. */
    protected abstract Change change() throws IOException, InterruptedException;

    @Override
    protected final void check() throws IOException, InterruptedException
    {
        change = change();
    }

    final Change checkedChange()
    {
        return change;
    }

    @Override
    protected String plan()
    {
        return change.plan();
    }

    @Override
    protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
    {
        change.run(client, operator, output);
    }
}
