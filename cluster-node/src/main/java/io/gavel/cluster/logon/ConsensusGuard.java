package io.gavel.cluster.logon;

import io.aeron.ChannelUri;
import io.aeron.ControlledFragmentAssembler;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.BackupQueryDecoder;
import io.aeron.cluster.codecs.CatchupPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentRunner;

import java.lang.reflect.Field;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;

/**
 * Sees each message at the consensus port before Aeron's consensus module does, and drops what is malformed. It can't
 * tell who sent a message. It runs in the module's thread, and allocates only for a message that names an address.
 */
public final class ConsensusGuard implements FragmentHandler
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FragmentHandler module;
    private final Runnable onRefused;

    private ConsensusGuard(final FragmentHandler module, final Runnable onRefused)
    {
        this.module = module;
        this.onRefused = onRefused;
    }

    /**
     * Guards the consensus port of a module that is about to be launched, and bounds the messages of its ingress. Set
     * no thread factory afterwards.
     */
    public static void install(final ConsensusModule.Context context, final CallerNotes notes)
    {
        final ThreadFactory threads = Objects.requireNonNullElse(context.threadFactory(), Thread::new);
        // Only here is the module at hand before it reads its first message.
        context.threadFactory((runner) ->
        {
            try
            {
                replaceAssemblers(((AgentRunner)runner).agent(), notes::onRefusedFrame);
            }
            catch (final ReflectiveOperationException e)
            {
                throw new IllegalStateException(
                    "expected the consensus module of Aeron 1.51.0, found one that can't be guarded", e);
            }
            return threads.newThread(runner);
        });
    }

    static WholeMessages before(final FragmentHandler module, final Runnable onRefused)
    {
        return new WholeMessages(AeronMessages.CONSENSUS, new ConsensusGuard(module, onRefused), onRefused);
    }

    private static void replaceAssemblers(final Object agent, final Runnable onRefused)
        throws ReflectiveOperationException
    {
        final Object consensus = field(agent, "consensusAdapter").get(agent);
        field(consensus, "fragmentAssembler").set(consensus, before((FragmentHandler)consensus, onRefused));
        final Object ingress = field(agent, "ingressAdapter").get(agent);
        for (final String name : List.of("udpFragmentAssembler", "ipcFragmentAssembler"))
        {
            final Field assembler = field(ingress, name);
            assembler.set(ingress,
                new BoundedAssembler(((ControlledFragmentAssembler)assembler.get(ingress)).delegate(), onRefused));
        }
    }

    private static Field field(final Object owner, final String name) throws NoSuchFieldException
    {
        final Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    @Override
    public void onFragment(final DirectBuffer message, final int offset, final int length, final Header frame)
    {
        final DirectBuffer harmless = switch (header.wrap(message, 0).templateId())
        {
            case BackupQueryDecoder.TEMPLATE_ID -> withEndpointOnly(message);
            case CatchupPositionDecoder.TEMPLATE_ID ->
                CallerChannels.isEndpoint(CallerChannels.firstField(message)) ? message : null;
            default -> message;
        };
        if (null == harmless)
        {
            onRefused.run();
            return;
        }
        module.onFragment(harmless, 0, harmless.capacity(), frame);
    }

    private static DirectBuffer withEndpointOnly(final DirectBuffer query)
    {
        final ChannelUri channel = CallerChannels.endpointOnly(CallerChannels.parse(CallerChannels.firstField(query)));
        return null == channel ? null : CallerChannels.withChannel(query, channel);
    }
}
