package io.gavel.client;

import io.gavel.client.query.StaffQueries;
import io.gavel.schema.AdmitStaffEncoder;
import io.gavel.schema.GrantPassEncoder;
import io.gavel.schema.LogonKind;
import io.gavel.schema.Role;
import io.gavel.schema.SetFactorEncoder;
import io.gavel.schema.SetLogonEncoder;
import io.gavel.schema.SetStaffDemandEncoder;
import io.gavel.venue.ScramSha256;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static io.gavel.client.transport.Message.message;

/**
 * How operators and risk officers log on. A console checks a person's second factor or single sign-on, and then gives
 * him a <i>pass</i>: a temporary password. The calls fail as those of {@link GavelOperator} do.
 */
public final class StaffDesk
{
    private static final int PASS_LENGTH_MIN = 20;
    private static final long SHARD_WAIT_SECONDS = 3;

    private final GavelOperator operator;

    StaffDesk(final GavelOperator operator)
    {
        this.operator = operator;
    }

    public CompletableFuture<Staff> list()
    {
        return operator.core().ask(StaffQueries.of(GavelOperator.NO_PARTICIPANT, ""));
    }

    /** Empty unless a member of staff or a console has exactly this name. */
    public CompletableFuture<Optional<StaffLogon>> find(final String name)
    {
        return name.matches("[!-~]{1,32}") ?
            find(GavelOperator.NO_PARTICIPANT, name) : CompletableFuture.completedFuture(Optional.empty());
    }

    public CompletableFuture<Optional<StaffLogon>> find(final int participantId)
    {
        AdminChecks.check(participantId >= 0, "participantId " + participantId + " must not be below zero");
        return find(participantId, "");
    }

    private CompletableFuture<Optional<StaffLogon>> find(final int participantId, final String name)
    {
        return operator.core().ask(StaffQueries.of(participantId, name))
            .thenApply((staff) -> staff.logons().stream().findFirst());
    }

    /**
     * Says how a participant logs on, and ends his passes. CONSOLE is for a MARKET_DATA_READER, and EMERGENCY for an
     * OPERATOR. PROVIDER hands him to the first person who signs on under his name.
     */
    public CompletableFuture<AdminReport> setKind(final int participantId, final LogonKind kind)
    {
        return operator.submit(
            message(new SetLogonEncoder()).participantId(participantId).kind(kind).why(operator.why()));
    }

    /**
     * Demands a pass of every PERSON, or stops that. The report says LAST_OPERATOR where the venue lacks an emergency
     * logon or a console, and INVALID_ROLE where the first operator is a PERSON without a second factor.
     */
    public CompletableFuture<AdminReport> demand(final boolean isDemanded)
    {
        return operator.submit(
            message(new SetStaffDemandEncoder()).demanded((short)(isDemanded ? 1 : 0)).why(operator.why()));
    }

    /**
     * For a console: notes a PERSON's enrolment. An operator may only set 0, and for somebody else. It ends his passes,
     * unless he had no factor. The report says INVALID_CREDENTIAL where his id is not the expected one.
     * Somebody who has signed on through the PROVIDER can have one too. And an id with the
     * expected one's lower 32 bits then keeps his passes: that is how a console notes a used recovery code.
     */
    public CompletableFuture<AdminReport> setFactor(final int participantId, final long expectedId, final long factorId)
    {
        return operator.submit(message(new SetFactorEncoder()).participantId(participantId).expectedId(expectedId)
            .factorId(factorId).why(operator.why()));
    }

    /**
     * For a console: adds a person of the identity provider, or sets his role. The venue knows him by a hash of issuer
     * and subject, so he keeps the name that he had first.
     *
     * @return the report; its resultId is the participantId. DUPLICATE_NAME says that the name is somebody else's.
     */
    public CompletableFuture<AdminReport> admit(
        final String name, final String issuer, final String subject, final Role role)
    {
        final byte[] hash = ScramSha256.hmac(issuer.getBytes(StandardCharsets.UTF_8), subject);
        // Nobody has this password: only the salt is used.
        final byte[] salt = operator.core().verifier(name.toCharArray()).salt();
        return operator.submit(message(new AdmitStaffEncoder()).name(AdminChecks.name("name", name)).role(role)
            .subject(HexFormat.of().formatHex(hash, 0, AdmitStaffEncoder.subjectLength() / 2))
            .putSalt(salt, 0, salt.length).why(operator.why()));
    }

    /**
     * For a console: lets a person log on with a pass for some time, after which its sessions end. The same call
     * renews it. It goes to each shard within reach, and one that misses it gets it with the next renewal.
     *
     * @param person   as he was found when he proved himself. INVALID_CREDENTIAL says that he has changed since.
     * @param pass     20 or more random characters.
     * @param duration up to an hour. Zero ends the pass.
     * @return the report of the first of those shards; its resultId is 0 for a renewal.
     */
    public CompletableFuture<AdminReport> grantPass(final StaffLogon person, final char[] pass, final Duration duration)
    {
        AdminChecks.check(pass.length >= PASS_LENGTH_MIN, "a pass needs " + PASS_LENGTH_MIN + " or more characters");
        final byte[] key = person.storedKey(pass);
        final List<CompletableFuture<AdminReport>> answers = shardsWithinReach().stream()
            .map((shard) -> shard.submit(message(new GrantPassEncoder()).participantId(person.participantId())
                .durationNs(TimeUnit.NANOSECONDS.convert(duration)).factorId(person.factorId()).role(person.role())
                .putSalt(person.salt(), 0, person.salt().length).putStoredKey(key, 0, key.length).why(shard.why())))
            .toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
            .orTimeout(SHARD_WAIT_SECONDS, TimeUnit.SECONDS).handle((all, failure) -> answers.get(0))
            .thenCompose((first) -> first);
    }

    List<GavelOperator> shardsWithinReach()
    {
        final Route route = operator.route();
        final List<GavelOperator> shards = IntStream.range(0, route.isSpread() ? route.router().cores().count() : 0)
            .filter((id) -> route.router().cores().isConnected(id))
            .mapToObj((id) -> new GavelOperator(route.to(id), operator.why())).toList();
        return shards.isEmpty() ? List.of(operator) : shards;
    }
}
