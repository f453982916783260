package seats

import com.fasterxml.jackson.databind.JsonMappingException
import com.fasterxml.jackson.module.kotlin.kotlinModule
import folkmoot.client.FolkmootException
import folkmoot.entity.Effect
import folkmoot.entity.EntityType
import folkmoot.entity.json.TypeJson
import folkmoot.testkit.EntityCluster
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

@JvmInline value class Cents(val amount: Long)

data class Change(val what: String, val tip: Cents? = null, val isOpen: Boolean? = null)

data class Show(val prices: Map<String, Int> = mapOf("stalls" to 1)) {
    private val sold = mutableSetOf<Int>()
    private var visits = 0
    private val cheapest by lazy { prices.values.min() }

    fun after(change: Change): Show =
        when (change.what) {
            "sold" -> copy().apply { sold.add(7) }
            "visits" -> copy().apply { visits++ }
            "prices" -> copy(prices = prices.withDefault { 0 })
            else -> copy().apply { check(cheapest > 0) }
        }
}

data class Names(val names: List<String>) {
    var zIndex = 0
}

/** The `equals` of a data class ignores the properties in its body. */
class KotlinValuesTest {
    private val show =
        EntityType.of("show", Change::class.java, Show::class.java, String::class.java, Show()) { _, state, change ->
            Effect.persist(state.after(change), "done")
        }.modules(kotlinModule())

    @Test
    fun whatWouldBeLostIsRefused() {
        EntityCluster.of(1).types(show).start().use { cluster ->
            val entity = cluster.entity(show, "a")
            for (field in listOf("sold", "visits", "prices")) {
                val refusal = assertThrows<FolkmootException>(field) { cluster.await(entity.ask(Change(field))) }
                assertTrue(refusal.message!!.contains("Show.$field"), refusal.message)
            }
            assertEquals("done", cluster.await(entity.ask(Change("lazy"))))
        }
    }

    @Test
    fun aReplyHasThePropertiesOfItsConstructor() {
        val point = Point(xPos = 7, eTag = "abc")
        val type =
            EntityType.of("point", Change::class.java, Point::class.java, Point::class.java, Point(0, null)) { _, _, _ ->
                Effect.reply(point)
            }.modules(kotlinModule())
        EntityCluster.of(1).types(type).start().use { cluster ->
            assertEquals(point, cluster.await(cluster.entity(type, "a").ask(Change(""))))
        }
    }

    @Test
    fun theNamesOfTheLastReleaseAreStillRead() {
        val mapper = TypeJson.of(show).stored()
        val stored = """{"xpos":7,"etag":"abc","url":"u","ypos":4}"""
        assertEquals(Point(7, "abc", "u", 4), mapper.readValue(stored, Point::class.java))
        assertEquals("""{"names":[],"zindex":0}""", mapper.writeValueAsString(Names(listOf())))
    }

    @Test
    fun noRequestPutsNullAmongStringsButAStoredOneIsRead() {
        val json = """{"names":[null],"zindex":1}"""
        assertThrows<JsonMappingException> { TypeJson.of(show).readerOfClients().readValue(json, Names::class.java) }
        assertEquals(1, TypeJson.of(show).stored().readValue(json, Names::class.java).names.size)
    }

    @Test
    fun zeroIsAnotherCommandThanNull() {
        EntityCluster.of(1).types(show).start().use { cluster ->
            val entity = cluster.entity(show, "a")
            cluster.await(entity.ask(Change("lazy"), "key"))
            for (other in listOf(Change("lazy", tip = Cents(0)), Change("lazy", isOpen = false))) {
                val refusal = assertThrows<FolkmootException>("$other") { cluster.await(entity.ask(other, "key")) }
                assertEquals(409, refusal.status())
            }
        }
    }
}
