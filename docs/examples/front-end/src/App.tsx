// Says which screen each address of paths.ts shows.
import type { ReactElement } from "react";
import { BrowserRouter, Route, Routes } from "react-router";
import { council, isManager } from "./api/council";
import { Layout } from "./components/Layout";
import { Page } from "./components/Page";
import { outerPaths, paths } from "./paths";
import { AccessList } from "./screens/access/AccessList";
import { CaseAccess } from "./screens/access/CaseAccess";
import { EndAccess } from "./screens/access/EndAccess";
import { GiveAccess } from "./screens/access/GiveAccess";
import { Readers } from "./screens/access/Readers";
import { Restrict } from "./screens/access/Restrict";
import { RestrictedCases } from "./screens/access/RestrictedCases";
import { TakeEmergencyAccess } from "./screens/access/TakeEmergencyAccess";
import { AskAboutBooking } from "./screens/bookings/AskAboutBooking";
import { Booking } from "./screens/bookings/Booking";
import { ChangeCarers } from "./screens/bookings/ChangeCarers";
import { CorrectDecision } from "./screens/bookings/CorrectDecision";
import { CorrectPaper } from "./screens/bookings/CorrectPaper";
import { GiveAdvice } from "./screens/bookings/GiveAdvice";
import { MoveBooking } from "./screens/bookings/MoveBooking";
import { PutBack } from "./screens/bookings/PutBack";
import { SendPaper } from "./screens/bookings/SendPaper";
import { SendPapers } from "./screens/bookings/SendPapers";
import { TakeOff } from "./screens/bookings/TakeOff";
import { WithdrawDecision } from "./screens/bookings/WithdrawDecision";
import { AcceptDelay } from "./screens/children/AcceptDelay";
import { AgreeAction } from "./screens/children/AgreeAction";
import { Book } from "./screens/children/Book";
import { ChangeDetails } from "./screens/children/ChangeDetails";
import { ChangeForm } from "./screens/children/ChangeForm";
import { ChallengeDelay } from "./screens/children/ChallengeDelay";
import { Child } from "./screens/children/Child";
import { CloseOrReopen } from "./screens/children/CloseOrReopen";
import { ConfirmRecords } from "./screens/children/ConfirmRecords";
import { CorrectEvent } from "./screens/children/CorrectEvent";
import { CorrectReport } from "./screens/children/CorrectReport";
import { CorrectUrgentDecision } from "./screens/children/CorrectUrgentDecision";
import { DecideUrgently } from "./screens/children/DecideUrgently";
import { EnterFact } from "./screens/children/EnterFact";
import { FillInForm } from "./screens/children/FillInForm";
import { FindChild } from "./screens/children/FindChild";
import { History } from "./screens/children/History";
import { PrepareCopy } from "./screens/children/PrepareCopy";
import { RecordEvent } from "./screens/children/RecordEvent";
import { RecordMove } from "./screens/children/RecordMove";
import { Report } from "./screens/children/Report";
import { SubmittedForm } from "./screens/children/SubmittedForm";
import { Tracker } from "./screens/children/Tracker";
import { WithdrawFact } from "./screens/children/WithdrawFact";
import { WithdrawReport } from "./screens/children/WithdrawReport";
import { WriteReport } from "./screens/children/WriteReport";
import { FileSitting } from "./screens/filing/FileSitting";
import { Item } from "./screens/item/Item";
import { AppointMember } from "./screens/members/AppointMember";
import { ChangeMember } from "./screens/members/ChangeMember";
import { Members } from "./screens/members/Members";
import { AgendaTimes } from "./screens/sittings/AgendaTimes";
import { ApproveMinutes } from "./screens/sittings/ApproveMinutes";
import { Attendance } from "./screens/sittings/Attendance";
import { BookSeveral } from "./screens/sittings/BookSeveral";
import { ChangeSitting } from "./screens/sittings/ChangeSitting";
import { CheckCarers } from "./screens/sittings/CheckCarers";
import { CorrectMinutes } from "./screens/sittings/CorrectMinutes";
import { Minutes } from "./screens/sittings/Minutes";
import { MoveBookings } from "./screens/sittings/MoveBookings";
import { ReinstateSitting } from "./screens/sittings/ReinstateSitting";
import { ScheduleSittings } from "./screens/sittings/ScheduleSittings";
import { SendApologies } from "./screens/sittings/SendApologies";
import { SendBack } from "./screens/sittings/SendBack";
import { SendMinutes } from "./screens/sittings/SendMinutes";
import { Sitting } from "./screens/sittings/Sitting";
import { Sittings } from "./screens/sittings/Sittings";
import { WithdrawApologies } from "./screens/sittings/WithdrawApologies";
import { WriteMinutes } from "./screens/sittings/WriteMinutes";
import { Meeting } from "./screens/trackers/Meeting";
import { Trackers } from "./screens/trackers/Trackers";
import { Trend } from "./screens/trend/Trend";
import { Changes } from "./screens/week/Changes";
import { Overview } from "./screens/week/Overview";
import { Reports } from "./screens/week/Reports";
import { SetAside } from "./screens/week/SetAside";
import { UndecidedReasons } from "./screens/week/UndecidedReasons";
import { WeeklyList } from "./screens/week/WeeklyList";
import { AllTasks } from "./screens/work/AllTasks";
import { Asked } from "./screens/work/Asked";
import { CancelTask } from "./screens/work/CancelTask";
import { ChangeTask } from "./screens/work/ChangeTask";
import { Cover } from "./screens/work/Cover";
import { MyWork } from "./screens/work/MyWork";
import { ReopenTask } from "./screens/work/ReopenTask";
import { Task } from "./screens/work/Task";
import { WriteLetter } from "./screens/work/WriteLetter";

const firstScreen = isManager ? paths.overview() : paths.myWork();
if (location.pathname === outerPaths.start) history.replaceState(null, "", `/${council.code}${firstScreen}`);

export default function App(): ReactElement {
  if (location.pathname.split("/")[1] !== council.code)
    throw new Error(`This address is not a page of ${council.name}.`);
  return (
    <BrowserRouter basename={`/${council.code}`}>
      <Routes>
        <Route element={<Layout />}>
          <Route index element={isManager ? <Overview /> : <MyWork />} />
          <Route path={paths.overview.route} element={<Overview />} />
          <Route path={paths.changes.route} element={<Changes />} />
          <Route path={paths.myWork.route} element={<MyWork />} />
          <Route path={paths.allTasks.route} element={<AllTasks />} />
          <Route path={paths.weeklyList.route} element={<WeeklyList />} />
          <Route path={paths.reports.route} element={<Reports />} />
          <Route path={paths.undecidedReasons.route} element={<UndecidedReasons />} />
          <Route path={paths.trend.route} element={<Trend />} />
          <Route path={paths.setAside.route} element={<SetAside />} />
          <Route path={paths.trackers.route} element={<Trackers />} />
          <Route path={paths.trackerMeeting.route} element={<Meeting />} />
          <Route path={paths.askedFor.route} element={<Asked />} />
          <Route path={paths.cover.route} element={<Cover />} />
          <Route path={paths.task.route} element={<Task />} />
          <Route path={paths.writeLetter.route} element={<WriteLetter />} />
          <Route path={paths.changeTask.route} element={<ChangeTask />} />
          <Route path={paths.cancelTask.route} element={<CancelTask />} />
          <Route path={paths.reopenTask.route} element={<ReopenTask />} />
          <Route path={paths.findChild.route} element={<FindChild />} />
          <Route path={paths.child.route} element={<Child />} />
          <Route path={paths.history.route} element={<History />} />
          <Route path={paths.readers.route} element={<Readers />} />
          <Route path={paths.prepareCopy.route} element={<PrepareCopy />} />
          <Route path={paths.changeDetails.route} element={<ChangeDetails />} />
          <Route path={paths.book.route} element={<Book />} />
          <Route path={paths.enterFact.route} element={<EnterFact />} />
          <Route path={paths.withdrawFact.route} element={<WithdrawFact />} />
          <Route path={paths.recordEvent.route} element={<RecordEvent />} />
          <Route path={paths.correctEvent.route} element={<CorrectEvent />} />
          <Route path={paths.recordMove.route} element={<RecordMove />} />
          <Route path={paths.fillInForm.route} element={<FillInForm />} />
          <Route path={paths.childTracker.route} element={<Tracker />} />
          <Route path={paths.agreeAction.route} element={<AgreeAction />} />
          <Route path={paths.writeReport.route} element={<WriteReport />} />
          <Route path={paths.acceptDelay.route} element={<AcceptDelay />} />
          <Route path={paths.challengeDelay.route} element={<ChallengeDelay />} />
          <Route path={paths.confirmRecords.route} element={<ConfirmRecords />} />
          <Route path={paths.closeOrReopen.route} element={<CloseOrReopen />} />
          <Route path={paths.decideUrgently.route} element={<DecideUrgently />} />
          <Route path={paths.exceptionReport.route} element={<Report />} />
          <Route path={paths.correctReport.route} element={<CorrectReport />} />
          <Route path={paths.withdrawReport.route} element={<WithdrawReport />} />
          <Route path={paths.sendReportBack.route} element={<WithdrawReport sendBack />} />
          <Route path={paths.submittedForm.route} element={<SubmittedForm />} />
          <Route path={paths.changeForm.route} element={<ChangeForm />} />
          <Route path={paths.booking.route} element={<Booking />} />
          <Route path={paths.askChair.route} element={<AskAboutBooking whom="chair" />} />
          <Route path={paths.askAdministrator.route} element={<AskAboutBooking whom="administrator" />} />
          <Route path={paths.changeCarers.route} element={<ChangeCarers />} />
          <Route path={paths.sendPaper.route} element={<SendPaper />} />
          <Route path={paths.sendPapers.route} element={<SendPapers />} />
          <Route path={paths.correctPaper.route} element={<CorrectPaper />} />
          <Route path={paths.giveAdvice.route} element={<GiveAdvice />} />
          <Route path={paths.agendaItem.route} element={<Item />} />
          <Route path={paths.correctDecision.route} element={<CorrectDecision />} />
          <Route path={paths.moveBooking.route} element={<MoveBooking />} />
          <Route path={paths.takeOff.route} element={<TakeOff />} />
          <Route path={paths.putBack.route} element={<PutBack />} />
          <Route path={paths.correctUrgentDecision.route} element={<CorrectUrgentDecision />} />
          <Route path={paths.withdrawDecision.route} element={<WithdrawDecision />} />
          <Route path={paths.sittings.route} element={<Sittings />} />
          <Route path={paths.scheduleSittings.route} element={<ScheduleSittings />} />
          <Route path={paths.sitting.route} element={<Sitting />} />
          <Route path={paths.changeSitting.route} element={<ChangeSitting />} />
          <Route path={paths.reinstateSitting.route} element={<ReinstateSitting />} />
          <Route path={paths.moveBookings.route} element={<MoveBookings />} />
          <Route path={paths.bookSeveral.route} element={<BookSeveral />} />
          <Route path={paths.checkCarers.route} element={<CheckCarers />} />
          <Route path={paths.agendaTimes.route} element={<AgendaTimes />} />
          <Route path={paths.attendance.route} element={<Attendance />} />
          <Route path={paths.sendApologies.route} element={<SendApologies />} />
          <Route path={paths.withdrawApologies.route} element={<WithdrawApologies />} />
          <Route path={paths.minutes.route} element={<Minutes />} />
          <Route path={paths.writeMinutes.route} element={<WriteMinutes />} />
          <Route path={paths.approveMinutes.route} element={<ApproveMinutes />} />
          <Route path={paths.sendMinutesBack.route} element={<SendBack />} />
          <Route path={paths.sendMinutes.route} element={<SendMinutes />} />
          <Route path={paths.correctMinutes.route} element={<CorrectMinutes />} />
          <Route path={paths.fileSitting.route} element={<FileSitting />} />
          <Route path={paths.members.route} element={<Members />} />
          <Route path={paths.appointMember.route} element={<AppointMember />} />
          <Route path={paths.changeMember.route} element={<ChangeMember />} />
          <Route path={paths.accessList.route} element={<AccessList />} />
          <Route path={paths.restrictedCases.route} element={<RestrictedCases />} />
          <Route path={paths.caseAccess.route} element={<CaseAccess />} />
          <Route path={paths.restrict.route} element={<Restrict />} />
          <Route path={paths.giveAccess.route} element={<GiveAccess />} />
          <Route path={paths.endAccess.route} element={<EndAccess />} />
          <Route path={paths.takeEmergencyAccess.route} element={<TakeEmergencyAccess />} />
          <Route path="*" element={<Page title="Page not found">Check the address, or use the menu.</Page>} />
        </Route>
      </Routes>
    </BrowserRouter>
  );
}
