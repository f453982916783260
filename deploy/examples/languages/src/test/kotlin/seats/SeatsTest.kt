package seats

import folkmoot.client.FolkmootException
import folkmoot.testkit.EntityCluster
import java.time.Duration
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertSame
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

class SeatsTest {
    private val ann = Customer("ann")
    private val bob = Customer("bob")

    @Test
    fun aSeatIsSoldOnce() {
        EntityCluster.of(3).types(SEAT).start().use { cluster ->
            val seat = cluster.entity(SEAT, "a1")
            assertEquals(Held(ann), cluster.await(seat.ask(Hold(ann))))
            cluster.skip(Duration.ofMinutes(16))
            assertSame(Sold, cluster.await(seat.ask(Buy(bob))))
            cluster.crash(cluster.hostOf(seat))
            assertEquals("sold", assertThrows<FolkmootException> { cluster.await(seat.ask(Buy(ann))) }.reason())
            assertSame(Sold, cluster.await(seat.state()).get())
            assertEquals(listOf(Bought(bob)), cluster.events(SEAT).map { it.`as`(Bought::class.java) })
            cluster.verify()
        }
    }
}
