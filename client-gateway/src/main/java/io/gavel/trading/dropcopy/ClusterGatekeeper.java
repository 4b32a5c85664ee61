package io.gavel.trading.dropcopy;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.Header;
import io.aeron.security.AuthenticationException;
import io.aeron.security.CredentialsSupplier;
import io.gavel.format.UncheckedIo;
import io.gavel.proof.ProvedSession;
import io.gavel.proof.SessionKeys;
import io.gavel.schema.*;
import io.gavel.venue.KnownMembers;
import io.gavel.venue.Roles;
import io.gavel.venue.SchemaVersion;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Lets the cluster decide: a reader's logon messages are relayed to the cluster's own logon, so that no password and no
 * verifier of one ever gets here. The session is asked who it is, and closed.
 */
final class ClusterGatekeeper implements Gatekeeper
{
    private static final long LOGON_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(15);
    private static final long ANSWER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    private final Aeron aeron;
    private final KnownMembers members;

    /**
     * A gatekeeper.
     *
     * @param aeron to connect with, owned by the caller.
     */
    ClusterGatekeeper(final Aeron aeron, final KnownMembers members)
    {
        this.aeron = aeron;
        this.members = members;
    }

    @Override
    public Reader logOn(final String clientFirst, final Challenge challenge)
    {
        final Conversation conversation = new Conversation();
        final Relay relay = new Relay(clientFirst, challenge);
        try (ProvedSession session = new ProvedSession(conversation))
        {
            final AeronCluster cluster = AeronCluster.connect(new AeronCluster.Context()
                .aeron(aeron)
                .ownsAeronClient(false)
                .messageTimeoutNs(LOGON_TIMEOUT_NS)
                .ingressChannel("aeron:udp?term-length=64k")
                .ingressEndpoints(members.get().ingressEndpoints())
                .egressChannel("aeron:udp?endpoint=" + localHost() + ":0")
                .egressListener(session)
                .credentialsSupplier(relay));
            return conversation.hold(session.open(cluster, new SessionKeys(relay.sessionKey, null)));
        }
        catch (final AuthenticationException e)
        {
            throw new LogonRefusedException("the venue does not let you in: check name and password, and that " +
                "you have not too many sessions");
        }
        catch (final AeronException e)
        {
            throw new LogonRefusedException("the venue cannot be asked now: try again later");
        }
    }

    /** The address of this machine that the nodes can send to. */
    private String localHost()
    {
        return UncheckedIo.call(() -> members.get().localAddress(),
            e -> new LogonRefusedException("the venue's host is not known: " + e.getMessage()));
    }

    /** It never learns the reader's key, so it names one of its own, under which the session may only ask. */
    private static final class Relay implements CredentialsSupplier
    {
        private static final int KEY_LENGTH = 32;

        private final String clientFirst;
        private final Challenge challenge;
        private byte[] sessionKey;

        Relay(final String clientFirst, final Challenge challenge)
        {
            this.clientFirst = clientFirst;
            this.challenge = challenge;
        }

        @Override
        public byte[] encodedCredentials()
        {
            return clientFirst.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public byte[] onChallenge(final byte[] encodedChallenge)
        {
            final String serverFirst = new String(encodedChallenge, StandardCharsets.UTF_8);
            sessionKey = new byte[KEY_LENGTH];
            new SecureRandom().nextBytes(sessionKey);
            final String answer =
                challenge.answer(serverFirst) + SessionKeys.RELAY_MARK + Base64.getEncoder().encodeToString(sessionKey);
            return answer.getBytes(StandardCharsets.UTF_8);
        }
    }

    /** What is asked over the session, and answered. */
    private static final class Conversation implements EgressListener
    {
        private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
        private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private final SelfReplyDecoder selfReply = new SelfReplyDecoder();
        private long correlationId;
        private long answeredId;
        private Reader reader;

        Reader hold(final ProvedSession session)
        {
            final SelfQueryEncoder self = new SelfQueryEncoder()
                .wrapAndApplyHeader(buffer, 0, headerEncoder).correlationId(++correlationId);
            ask(session, self.encodedLength());
            if (null == reader)
            {
                throw new LogonRefusedException("the venue does not say who you are: try again later");
            }
            return reader;
        }

        private void ask(final ProvedSession session, final int length)
        {
            final int bytes = SchemaVersion.FIRST.rewrite(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + length);
            await(session, () -> session.publisher().offer(buffer, 0, bytes));
            await(session, () ->
            {
                session.poll(System.nanoTime());
                return answeredId == correlationId;
            });
        }

        private void await(final ProvedSession session, final BooleanSupplier condition)
        {
            final long deadlineNs = System.nanoTime() + ANSWER_TIMEOUT_NS;
            while (!condition.getAsBoolean())
            {
                if (session.cluster().isClosed() || System.nanoTime() - deadlineNs > 0)
                {
                    throw new LogonRefusedException("the venue did not say who you are: try again later");
                }
                LockSupport.parkNanos(200_000);
            }
        }

        @Override
        public void onMessage(
            final long clusterSessionId,
            final long timestamp,
            final DirectBuffer message,
            final int offset,
            final int length,
            final Header frame)
        {
            header.wrap(message, offset);
            if (SelfReplyDecoder.SCHEMA_ID != header.schemaId())
            {
                return;
            }
            switch (header.templateId())
            {
                case SelfReplyDecoder.TEMPLATE_ID:
                    selfReply.wrapAndApplyHeader(message, offset, header);
                    reader = new Reader(selfReply.participantId(), selfReply.ofParticipantId(),
                        Roles.exact(selfReply.role(), selfReply.exactRole()), selfReply.name(),
                        selfReply.eventSeq(), Math.max(0, selfReply.epoch()));
                    answeredId = selfReply.correlationId();
                    break;

                case QueryRejectDecoder.TEMPLATE_ID:
                    answeredId = new QueryRejectDecoder().wrapAndApplyHeader(message, offset, header).correlationId();
                    break;

                default:
                    break;
            }
        }
    }
}
