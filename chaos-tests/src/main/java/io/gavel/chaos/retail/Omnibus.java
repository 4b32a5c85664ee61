package io.gavel.chaos.retail;

import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.schema.Role;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import static io.gavel.ops.cli.VenueOptions.done;

/**
 * A retail broker's account at a local venue.
 *
 * @param settings the file of {@code ./gavel broker serve}. Logs go beside it.
 */
public record Omnibus(int participantId, long accountId, Path settings, String staffSecret)
{
    /**
     * Adds participant and account, and writes the settings into a new folder of the venue's directory.
     *
     * @param database a JDBC URL, or the name of a file in that folder.
     */
    public static Omnibus open(
        final LocalVenue venue, final GavelClient operator, final Map<String, BigDecimal> funds, final String database)
        throws IOException, InterruptedException
    {
        final Path folder = Files.createTempDirectory(venue.directory(), "retail").toAbsolutePath();
        final String name = folder.getFileName().toString();
        final String password = Secrets.random();
        final GavelOperator desk = operator.operator().because("retail broker");
        final int participantId = (int)done(desk.addParticipant(name, password.toCharArray(), Role.TRADER));
        final long accountId = done(desk.addAccount(participantId));
        for (final Map.Entry<String, BigDecimal> fund : funds.entrySet())
        {
            done(desk.deposit(accountId, fund.getKey(), fund.getValue()));
        }
        final Omnibus omnibus = new Omnibus(
            participantId, accountId, folder.resolve("broker.properties"), Secrets.random() + Secrets.random());
        Secrets.write(folder.resolve("password"), password);
        Secrets.write(folder.resolve("staff"), omnibus.staffSecret);
        Secrets.write(omnibus.settings, """
            database=%s
            staff.secret.file=staff
            password.iterations=1
            venues=HOME
            HOME.members=%s
            HOME.participant=%s
            HOME.password.file=password
            HOME.account=%d
            HOME.market.data=%s
            """.formatted(database, venue.members(), name, accountId, venue.gatewayUri()));
        return omnibus;
    }
}
