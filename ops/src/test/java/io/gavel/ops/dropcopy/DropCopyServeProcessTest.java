package io.gavel.ops.dropcopy;

import io.gavel.ops.Gavel;
import io.gavel.process.Jvm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A drop copy as an operator starts it. */
@Tag("slow")
class DropCopyServeProcessTest
{
    @Test
    void shouldNotBeginWithWarningsOfALibrary() throws Exception
    {
        final String text = new Jvm(Gavel.class, "-Xmx256m").cached()
            .process("drop-copy", "serve", "--members", "127.0.0.1:1024", "--for", "1s").run(Duration.ofSeconds(90));
        assertTrue(text.contains("drop copy listening on "), text);
        assertFalse(text.contains("SLF4J"), text);
    }
}
