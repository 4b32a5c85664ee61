package io.gavel.ops.venue;

import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.StaffDesk;
import io.gavel.format.Directories;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.VenueFile;
import io.gavel.schema.LogonKind;
import io.gavel.schema.Role;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Gives a blank venue the logons that its hosts need, and demands second factors of all staff to come. It goes on
 * where an interrupted call has ended.
 */
record HostLogons(VenueFolder firstHost, GavelClient client)
{
    void add(final Consumer<String> progress) throws IOException, InterruptedException
    {
        // The folder of an earlier release has no logons for that.
        if (Files.exists(firstHost.emergencyPassword()))
        {
            demandFactors();
            progress.accept("staff need a second factor, but for " + VenueFile.OPERATOR + " and " +
                VenueSecrets.EMERGENCY);
        }
        // The other hosts wait for these.
        for (final Path file : Directories.entries(firstHost.secrets()))
        {
            if (file.getFileName().toString().matches(VenueSecrets.GATEWAY_PASSWORDS))
            {
                addParticipant(file, Role.GATEWAY);
            }
        }
    }

    private void demandFactors() throws InterruptedException
    {
        final Path console = firstHost.secrets().resolve(VenueSecrets.CONSOLE_PASSWORD);
        setKind(addParticipant(console, Role.MARKET_DATA_READER), LogonKind.CONSOLE);
        setKind(addParticipant(firstHost.emergencyPassword(), Role.OPERATOR), LogonKind.EMERGENCY);
        setKind(client.participantId(), LogonKind.SERVICE);
        if (!VenueOptions.await(staff().list()).isDemanded())
        {
            VenueOptions.done(staff().demand(true));
        }
    }

    /** The participant has the name of its password's file. */
    private int addParticipant(final Path password, final Role role) throws InterruptedException
    {
        final String name = password.getFileName().toString().replace(".password", "");
        if (VenueOptions.await(client.directory().participant(name)).isEmpty())
        {
            VenueOptions.done(operator().addParticipant(name, Secrets.fromFile(password), role));
        }
        return VenueOptions.await(client.directory().participant(name)).orElseThrow().participantId();
    }

    private void setKind(final int participantId, final LogonKind kind) throws InterruptedException
    {
        if (VenueOptions.await(staff().find(participantId)).filter(logon -> logon.kind() == kind).isEmpty())
        {
            VenueOptions.done(staff().setKind(participantId, kind));
        }
    }

    private StaffDesk staff()
    {
        return operator().staff();
    }

    private GavelOperator operator()
    {
        return client.operator().because("first start");
    }
}
