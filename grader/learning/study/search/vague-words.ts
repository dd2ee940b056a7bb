/**
 * Words that fit a question on any subject. The book seldom uses them, which would make them look important. Any other
 * word that no page has is taken for a subject that the book doesn't cover. One form stands for all that share its stem.
 *
 * The groups are the most frequent words, function words, adverbs, chat, verbs, nouns and adjectives.
 */
export const VAGUE_WORDS = `
  able after again algorithm all allow already also always another approach around away back bad basically before best
  better both bother call care case come consider deal depend describe each end enough every exactly example find fine
  give good handle help idea important instead itself keep kind know let like look lot main matter never no now off ok
  okay only other out over part people point possible problem purpose put reason rely require right say see solve still
  stuff suppose sure system take talk think through too try understand up use useful without work wrong yet
  basic distributed during exist necessary one same time whole

  above according across against ago ahead alike almost alone along alright although altogether amid among amongst
  anybody anyhow anymore anyone anytime anywhere apart aside awhile below beneath beside besides beyond despite either
  elsewhere etc everybody everyone everything everywhere except few further furthermore hence here herself himself
  however indeed least less likewise little maybe meantime meanwhile moreover myself near neither nevertheless nobody
  none nonetheless nor nowadays nowhere often otherwise ought ours ourselves overall per perhaps plenty plus pretty
  quite rather regarding regardless seldom several since somebody somehow sometimes somewhat somewhere soon themselves
  thereby therefore though throughout thus till together toward towards underneath unless unlike until upon via well
  whatever whenever whereas wherever whichever whilst whoever whom within yours yourself

  absolutely apparently barely briefly carefully certainly clearly conceptually constantly easily entirely especially
  essentially explicitly extremely fundamentally hardly hopefully ideally incorrectly literally merely mostly obviously
  occasionally plainly possibly potentially precisely presumably previously primarily probably rarely realistically
  relatively roughly seemingly seriously strictly subsequently successfully suddenly supposedly technically temporarily
  theoretically truly ultimately unexpectedly unfortunately unnecessarily widely

  afaik ah btw cuz dunno eh eli5 gimme gonna gotta haha heck hell hello hey hi hmm hows huh idk imo kinda lol nah nope
  oh oops pls plz sorry sorta tbh thanks theyre tldr ugh um wanna wheres whoa whos whys wow wtf yeah yep yes youre

  accomplish achieve act adjust admit advise affect afford aim analyze annoy anticipate appear appreciate argue arise
  arose associate assure attempt baffle bear began begin begun behave believe belong blame blew blow boil bought bring
  brought bump buy carry caught cause chat circumvent clarify clue complain comprehend concern conclude
  contribute cram crop dare demonstrate deserve dig dive doubt drag dwell elaborate eliminate emphasize encounter enjoy
  entail envision establish exemplify expect experience explanation fear feel felt fiddle focus found gain gave given
  glance grab grasp grok guess harm hate hesitate hit hope hurt illustrate imagine impact imply improve incorporate
  indicate influence insist inspect intend interest introduce involve justify knock likely love made manage mention
  mess mind modify motivate obtain occur offer outline overlook panic paraphrase permit picture play ponder pop prefer
  presume provide pursue puzzle realize recall reckon recommend refresh regret relate remain remind rephrase
  represent resemble retrieve rush sacrifice said sat satisfy scare screw seem settle ship shove show sit sketch sneak
  sort sound speak spend spent spoke stand stay stick stood struggle study stumble suffer suffice suggest surprise
  suspect swear tackle taught teach tend thought told touch treat trouble tweak undergo understood unpack utilize went
  wish wonder worry wrap wreck

  advantage advice analogy angle article aspect beginner benefit blog book buddy bunch challenge chance chap
  circumstance colleague concept cons consequence couple course coworker criteria curiosity danger day detail
  difficulty dilemma disadvantage downside drawback dude duty effect effort english essence exam extent fact fashion
  fellow flaw folks friend fuss gist goal grandma guidance guideline guy headache homework hood hour implication
  impression insight instructor interview interviewer intuition issue jargon kid layman lecture lesson life
  lifecycle luck magic manner mate mechanism moment month morning motivation nature newbie night notion novice nuance
  opinion overnight paragraph person perspective plain portion precondition prerequisite principle professor project
  pros quality question rationale reality relationship risk scenario sense sentence shortcoming significance situation
  software story strategy student subtlety takeaway teacher team teammate technique thumb tip today tomorrow tonight
  topic trade tradeoff trick tutorial upshot upside usage video week weekend wisdom word workaround workflow worth year
  yesterday

  accidental accurate actual additional adequate advisable afraid amazing appropriate arbitrary aware awesome awful
  awkward bizarre bogus boring brand brief buggy busted careful clever clueless concise concrete confident cool crappy
  crazy crucial curious dangerous decent desirable dodgy doomed dumb elegant entire essential exact excellent
  famous fancy feasible fishy foolish fragile funky funny genuine glad grand great handy happy harmful harmless heavy
  hopeless horrible ideal inevitable inferior insane intuitive irrelevant legit lousy lucky mad mandatory massive
  meaningful messy minimal modern mysterious naive nasty neat needless nice notable numerous obvious optimum ordinary
  painful particular peculiar plausible pointless poor popular proper rare reasonable redundant relevant
  ridiculous risky rough sane scary sensible serious severe shady silly similar sketchy smooth special specific
  straightforward strange stupid substantial subtle sudden sufficient suitable super superior terrible tiny tough
  tricky trivial true ugly unclear unexpected unhappy unlucky unnecessary unreasonable unsure unusual unwanted useless
  vague various viable vital weird wild wise wonky worse worst worthwhile`;
