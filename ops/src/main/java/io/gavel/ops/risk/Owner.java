package io.gavel.ops.risk;

import io.gavel.ops.action.Party;
import io.gavel.ops.cli.Output;
import io.gavel.schema.Scope;
import picocli.CommandLine.Parameters;

/** Whom a limit binds: {@code account 5} or {@code participant bob}. A mixin. */
final class Owner
{
    /** Whose. */
    enum Kind
    {
        ACCOUNT, PARTICIPANT
    }

    @Parameters(index = "0", paramLabel = "SCOPE", description = "account or participant.")
    private Kind kind;

    @Parameters(index = "1", paramLabel = "WHO",
        description = "For an account, its id or its trader's name. For a participant, its name or id.")
    private String who;

    Party party(final Output output)
    {
        return Party.parse(Scope.valueOf(kind.name()), who, output);
    }
}
